import { expect, it } from 'vitest'
import { runSteps } from '../kit/run-steps.fixture'
import { blockAt, eventAt } from '../kit/sighting.fixture'
import ewma from '.'

/** Runs at `[hour of the block, value]`, 5 seconds apart. The half-life is 1 hour. */
async function averages(sighted: typeof eventAt | typeof blockAt, ...points: [number, string][]) {
  const steps = points.map(([hour, value], index) => ({ inputs: { value }, trigger: sighted(hour * 3_600_000), nowMs: index * 5000 }))
  return (await runSteps(ewma, {}, steps)).map(({ outputs }) => outputs.value)
}

it('weights samples by block time', async () => {
  expect(await averages(blockAt, [0, '100'], [1, '200'])).toEqual(['100', '150'])
})
it('weights the value of an event by how long it held', async () => {
  expect(await averages(eventAt, [0, '100'], [1, '300000'], [1, '200'], [2, '0'])).toEqual(['100', '100', '100', '150'])
})
it('gives no weight to a spike that is the very first value', async () => {
  expect((await averages(eventAt, [0, '300000'], [0, '100'], [1, '100'])).slice(1)).toEqual(['100', '100'])
})
