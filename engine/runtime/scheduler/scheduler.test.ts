import { expect, test, vi } from 'vitest'
import { bricks } from '../../../bricks'
import type { Store } from '../../adapters/prisma/store'
import type { Http } from '../../interfaces'
import { catalogueOf } from '../../workflow/compile/resolve'
import { bundleOf, feedGraph } from '../testing/installation.fixture'
import { createManualClock } from '../testing/test-clock.fixture'
import { startScheduler } from './scheduler'

/** A schedule that is never due, with how often it was asked. */
function idle() {
  const due = vi.fn(async () => ({ cursors: [], nextMs: null, underWay: 0 }))
  const movedAfter = vi.fn(async () => [])
  const store: Pick<Store, 'due' | 'movedAfter' | 'cursorsWithTimeZone'> = { due, movedAfter, cursorsWithTimeZone: async () => [] }
  return { due, movedAfter, store: store as Store }
}

test('an idle schedule asks the database every few seconds, at once when told, and looks for what a clock that went back has left', async () => {
  const { due, movedAfter, store } = idle()
  const clock = createManualClock(Date.UTC(2026, 5, 1, 12))
  const ticking = startScheduler({ store, clock, catalogue: catalogueOf([]), chains: new Map(), log: () => {}, http: {} as Http })
  await clock.advance(20_000)
  expect(due.mock.calls.length).toBeLessThanOrEqual(5)
  expect(movedAfter).toHaveBeenCalledTimes(1)

  due.mockClear()
  ticking.wake()
  await clock.advance(1)
  expect(due).toHaveBeenCalledTimes(1)

  clock.shiftWallClock(-86_400_000)
  await clock.advance(1_001)
  expect(movedAfter).toHaveBeenCalledTimes(2)
  await ticking.stop()
})

test('what came due while the machine slept was missed, and what comes due while the engine looks was not', async () => {
  const bundle = bundleOf(feedGraph('http://127.0.0.1:1', { brick: 'cron', config: { missed: 'skip' } }))
  const noon = Date.UTC(2026, 5, 1, 12)
  const clock = createManualClock(noon)
  const at = {
    deployment: '0x01',
    version: 1,
    bundleId: bundle.id,
    stakePha: 1,
    members: 7,
    startTag: 0,
    isBusy: false,
    lastMs: 0,
    waitsMs: null,
    wakeState: null,
  } as const
  let nextMs = noon + 60_000
  const started: (string | undefined)[] = []
  const due = vi.fn(async () => ({
    cursors: nextMs <= clock.nowMs() ? [{ ...at, targetChains: [], nextMs }] : [],
    nextMs: null,
    underWay: 0,
  }))
  const store: Pick<Store, 'due' | 'movedAfter' | 'cursorsWithTimeZone' | 'bundleText' | 'moveCursors'> = {
    due,
    movedAfter: async () => [],
    cursorsWithTimeZone: async () => [],
    bundleText: async () => bundle.text,
    async moveCursors([move]) {
      started.push(move?.runs[0]?.status)
      nextMs = move?.nextMs ?? Number.POSITIVE_INFINITY
      return []
    },
  }
  const ticking = startScheduler({
    store: store as Store,
    clock,
    catalogue: catalogueOf(bricks),
    chains: new Map(),
    log: () => {},
    http: {} as Http,
  })
  await clock.advance(60_000)
  expect(started[0]).toBe('due')
  clock.shiftWallClock(3_600_000 - 20_000)
  ticking.wake()
  await clock.advance(0)
  expect(started.at(-1)).toBe('skipped')
  await ticking.stop()
})
