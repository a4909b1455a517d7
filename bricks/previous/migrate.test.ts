import { expect, it } from 'vitest'
import { migrateSettings } from '../../engine/workflow/compile/migrate-nodes'
import { parseType } from '../kit'
import { runBrick } from '../kit/run-brick.fixture'
import brick from '.'

it.each([
  [false, 'same'],
  [true, 'corrected'],
  [undefined, 'corrected'],
])('counts version 1, with a chain trigger %s, as %s', (isChainTriggered, verdict) => {
  expect(migrateSettings(brick, 1, {}, { isChainTriggered, isWired: () => true }).verdict).toBe(verdict)
})

it.each([
  ['1893456000', 'time', 'reinterpreted'],
  ['1893456000000', 'time', 'same'],
  ['0', 'time', 'same'],
  ['1893456000', 'decimal', 'same'],
])('counts the default %s of a %s as %s', (otherwise, type, verdict) => {
  expect(migrateSettings(brick, 2, { atFirst: 'default', otherwise }, { inputs: { value: parseType(type) } }).verdict).toBe(verdict)
})

it.each([' a ', '"a"', ''])('keeps the text “%s” as a default', async (otherwise) => {
  const { settings } = migrateSettings(brick, 2, { atFirst: 'default', otherwise }, { inputs: { value: parseType('text') } })
  expect((await runBrick(brick, { config: settings, inputs: { value: 'b' }, types: { value: 'text' } })).outputs.value).toBe(otherwise)
})

it('outputs the value that version 1 has stored', async () => {
  // The code of version 1 wrote this state.
  const state = { value: '5', timeMs: 1800000000000 }
  expect((await runBrick(brick, { inputs: { value: '6' }, state })).outputs).toEqual({ value: '5', at: state.timeMs, first: false })
})
