import { expect, it } from 'vitest'
import { migrateSettings } from '../../engine/workflow/compile/migrate-nodes'
import { parseType } from '../kit'
import brick from '.'

it.each([
  [2, {}, { url: 'https://hooks.example.com/phat' }],
  [2, { channel: 'email' }, { server: 'smtp.example.com:587' }],
  [2, { channel: 'telegram' }, {}],
  [3, {}, {}],
  [3, { channel: 'discord' }, { skipConfirmation: true }],
  [4, { channel: 'discord' }, {}],
  [6, { url: 'https://example.com/' }, {}],
])('gives version %i with %j the settings %j', (version, settings, added) => {
  expect(migrateSettings(brick, version, settings)).toEqual({ verdict: 'same', settings: { ...settings, ...added } })
})

it.each([
  ['decimal', 'same'],
  ['time', 'corrected'],
  ['text', 'corrected'],
])('counts version 1 with a %s in its message as %s', (type, verdict) => {
  expect(migrateSettings(brick, 1, {}, { inputs: { value: parseType(type) } }).verdict).toBe(verdict)
})
