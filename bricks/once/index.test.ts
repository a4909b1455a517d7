import { expect, it } from 'vitest'
import { runBrick } from '../kit/run-brick.fixture'
import { runSteps } from '../kit/run-steps.fixture'
import once from '.'

it('passes every value until the engine reports a write, and none afterwards', async () => {
  const runs = await runSteps(once, {}, [{ inputs: { value: '0' } }, { inputs: { value: '2' } }])
  expect(runs.map(({ outputs }) => outputs)).toEqual([
    { value: '0', pass: true },
    { value: '2', pass: true },
  ])
  const later = await runBrick(once, { inputs: { value: '3' }, state: once.state?.afterWrite?.(runs[1]?.state ?? null, 0) ?? null })
  expect([later.outputs, later.remembered]).toEqual([{}, undefined])
  expect(later.reasons).toEqual([expect.stringContaining('already been done once')])
})

it('signals without a value', async () => {
  expect((await runBrick(once, { inputs: { run: true } })).outputs).toEqual({ pass: true })
})

it('passes again from its re-armed state, which it has only if it is set to', async () => {
  expect(once.state?.rearmedState?.({})).toBeUndefined()
  const state = once.state?.rearmedState?.({ rearm: true }) ?? null
  expect((await runBrick(once, { config: { rearm: true }, inputs: { run: true }, state })).outputs).toEqual({ pass: true })
})
