import { expect, test } from 'vitest'
import { playChaos, spared, unharmed } from './play.fixture'

test.each([1, 2, 3])('200 runs over three engines, chaos number %i', async (seed) => {
  const summary = await playChaos({ runs: 200, engines: 3, everyMs: 600, troubleMs: 1_000, seed })
  console.log(summary)
  expect(summary).toMatchObject(unharmed)
  expect(spared(summary)).toEqual([])
  expect(summary.runs).toBeGreaterThanOrEqual(200)
  expect(summary.settled).toBeGreaterThan(summary.runs / 2)
  expect(Object.keys(summary.failed).filter((why) => /: ?$/.test(why))).toEqual([])
})
