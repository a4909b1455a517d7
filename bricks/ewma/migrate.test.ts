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

it('goes on from the average that version 1 has stored', async () => {
  // The code of version 1 wrote this state.
  const state = { amount: '100', timeMs: 1800000000000 }
  expect((await runBrick(brick, { inputs: { value: '200' }, state, nowMs: state.timeMs + 3_600_000 })).outputs).toEqual({ value: '150' })
})
