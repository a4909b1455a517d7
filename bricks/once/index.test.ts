import { expect, it } from 'vitest'
import { runBrick } from '../kit/run-brick.fixture'
import { runSteps } from '../kit/run-steps.fixture'
import once from '.'

it('passes every value until the engine reports a write, and none afterwards', async () => {
  const runs = await runSteps(once, {}, [{ inputs: { value: '0' } }, { inputs: { value: '2' } }])
  expect(runs.map(({ outputs }) => outputs)).toEqual([{ value: '0' }, { value: '2' }])
  const later = await runBrick(once, { inputs: { value: '3' }, state: once.state?.afterWrite?.(runs[1]?.state ?? null, 0) ?? null })
  expect([later.outputs, later.remembered]).toEqual([{}, undefined])
  expect(later.reasons).toEqual([expect.stringContaining('already been written')])
})
