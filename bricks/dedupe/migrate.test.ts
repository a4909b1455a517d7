import { expect, it } from 'vitest'
import { migrateSettings } from '../../engine/workflow/compile/migrate-nodes'
import { parseType } from '../kit'
import { runBrick } from '../kit/run-brick.fixture'
import brick from '.'

it.each([
  ['decimal', 'same'],
  ['text', 'corrected'],
  ['json', 'corrected'],
])('counts version 1 with a %s as %s', (type, verdict) => {
  expect(migrateSettings(brick, 1, {}, { inputs: { value: parseType(type) } }).verdict).toBe(verdict)
})

it.each([
  ['0xAb5801a7D398351b8bE11C439e05C5B3259aeC9B', false],
  ['order-7', false],
  ['order-8', true],
])('knows from the keys that version 1 has stored whether %s is new: %s', async (value, isNew) => {
  // The code of version 1 wrote this state.
  const state = { seen: ['75ee1896c5f35c97003b13f74e1ae215', '8ace791d47a0d4cdd04e3f1b5f28c32d'] }
  const first = await runBrick(brick, { inputs: { value }, state })
  const second = await runBrick(brick, { inputs: { value }, state: first.remembered ?? null })
  expect([first.outputs.isNew, second.outputs.isNew]).toEqual([isNew, false])
})
