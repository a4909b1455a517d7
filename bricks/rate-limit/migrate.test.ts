import { expect, it } from 'vitest'
import { migrateSettings } from '../../engine/workflow/compile/migrate-nodes'
import { runBrick } from '../kit/run-brick.fixture'
import brick from '.'

it.each([
  [false, 'same'],
  [true, 'corrected'],
  [undefined, 'corrected'],
])('counts version 1, with a chain trigger %s, as %s', (isChainTriggered, verdict) => {
  expect(migrateSettings(brick, 1, {}, { isChainTriggered, isWired: () => true }).verdict).toBe(verdict)
})

it('counts the runs that version 1 has passed, also for an event from before them', async () => {
  // The code of version 1 wrote this state.
  const state = { passedMs: [1800000000000, 1800000060000] }
  const given = { config: { most: 2 }, state, nowMs: 1_800_000_120_000 }
  const trigger = { kind: 'block', block: { number: 1, hash: `0x${'0'.repeat(64)}`, timeMs: 1_799_990_000_000 } }
  expect((await runBrick(brick, given)).outputs).toEqual({ limited: true, left: '0' })
  expect((await runBrick(brick, { ...given, trigger })).outputs).toEqual({ limited: true, left: '0' })
})
