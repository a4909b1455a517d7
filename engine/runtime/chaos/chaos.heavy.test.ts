import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { openOutages } from './outages.fixture'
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

describe('runs of every trigger settle once', () => {
  let outages: Awaited<ReturnType<typeof openOutages>>
  beforeAll(async () => {
    outages = await openOutages()
  }, 120_000)
  afterAll(() => outages.close(), 60_000)

  test.each([
    ['engine', 40, 'while they are half observed'],
    ['database', 40, 'while they are half observed'],
    ['chain', 40, 'while they are half observed'],
    ['engine', 300, 'in every phase'],
    ['database', 300, 'in every phase'],
    ['chain', 300, 'in every phase'],
  ] as const)('although the %s is down for %i s %s', { timeout: 240_000 }, async (component, seconds, when) => {
    const completed = {
      status: 'settled',
      reason: expect.stringContaining('apart'),
      timesOnChain: 1,
      isFirstObservationKept: true,
      strikes: [],
    }
    expect(await outages.play(component, seconds * 1_000, when === 'in every phase')).toEqual(Array(4).fill(completed))
  })
})
