import { expect, test } from 'vitest'
import { playChaos, spared, unharmed } from './play.fixture'

test('runs that three engines share through kills, restarts, reorgs and a jumping clock each settle once or end with a reason', {
  timeout: 300_000,
}, async () => {
  const summary = await playChaos({ runs: 60, engines: 3, everyMs: 250, troubleMs: 400, seed: 11 })
  console.log(summary)
  expect(summary).toMatchObject(unharmed)
  expect(spared(summary)).toEqual([])
  expect(summary.runs).toBeGreaterThanOrEqual(60)
  expect(summary.settled).toBeGreaterThan(summary.runs / 2)
  expect(Object.keys(summary.failed).filter((why) => /: ?$/.test(why))).toEqual([])
})
