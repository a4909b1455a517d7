import { expect, it } from 'vitest'
import { type RunStep, runSteps } from '../kit/run-steps.fixture'
import { eventAt } from '../kit/sighting.fixture'
import twap from '.'

const MINUTE = 60_000
const scheduled = (minute: number, value = '3000'): RunStep => ({
  inputs: { value },
  nowMs: minute * MINUTE,
  trigger: { scheduledAtMs: minute * MINUTE },
})
const event = (minute: number, value: string): RunStep => ({ inputs: { value }, trigger: eventAt(minute * MINUTE) })
const hour = Array.from({ length: 13 }, (_, index) => scheduled(5 * index))
const last = async (steps: RunStep[], config = {}) => (await runSteps(twap, config, steps)).at(-1)?.outputs

it.each([5, 10, 15])('bridges %i minutes on a schedule of 5', async (minutes) => {
  expect(await last([...hour, scheduled(60 + minutes, '2000')])).toMatchObject({ value: '3000', full: true })
})
it.each([20, 59, 72 * 60])('restarts after an outage of %i minutes', async (minutes) => {
  expect(await last([...hour, scheduled(60 + minutes, '2000')])).toEqual({ value: '2000', covered: '0', full: false })
})
it('accepts a late run of a schedule that equals the window', async () => {
  expect(await last([scheduled(0), scheduled(60.25)])).toMatchObject({ full: true })
})
it('gives no weight to a value that is replaced within its block', async () => {
  const steps = [event(0, '3000'), event(1, '300000'), event(1, '3000'), event(2, '3000')]
  const runs = await runSteps(
    twap,
    {},
    steps.map((step, index) => ({ ...step, nowMs: index * 5000 })),
  )
  expect(runs.map(({ outputs }) => outputs.value)).toEqual(['3000', '3000', '3000', '3000'])
})
it('sees no gap between chain events, unless a limit is set or the value comes from outside the chain', async () => {
  const steps = [event(0, '3000'), event(600, '2000')]
  expect(await last(steps)).toMatchObject({ value: '3000', full: true })
  expect(await last(steps, { maxGapMs: 120 * MINUTE })).toMatchObject({ value: '2000', full: false })
  expect(await last(steps.map((step) => ({ ...step, offChain: true })))).toMatchObject({ value: '2000', full: false })
})
