import { expect, it } from 'vitest'
import { migrateSettings } from '../../engine/workflow/compile/migrate-nodes'
import { runBrick } from '../kit/run-brick.fixture'
import brick from '.'

const nowMs = 1_800_000_120_000

const every = (intervalMs: number) => ({ isChainTriggered: false, hasRunsWithin: (spanMs: number) => intervalMs < spanMs })

it.each([
  [2, {}, 'corrected', every(60_000)],
  [2, { heartbeatMs: 60_000 }, 'same', every(60_000)],
  [2, {}, 'same', { isChainTriggered: true }],
  [2, {}, 'corrected', {}],
  [1, {}, 'corrected', { isChainTriggered: false }],
  [1, { direction: 'up' }, 'same', { isChainTriggered: false }],
  [1, { direction: 'up' }, 'corrected', { isChainTriggered: true }],
])('counts version %i with %j as %s, given %j', (version, settings, verdict, wiring) => {
  expect(migrateSettings(brick, version, settings, wiring)).toMatchObject({ verdict, settings })
})

it('holds back the value that version 1 has passed', async () => {
  // The code of version 1 wrote this state.
  const state = { amount: '100', timeMs: 1800000000000 }
  expect((await runBrick(brick, { inputs: { value: '100' }, state, nowMs })).outputs.due).toBe(false)
})
