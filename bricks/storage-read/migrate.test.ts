import { expect, it } from 'vitest'
import { migrateSettings } from '../../engine/workflow/compile/migrate-nodes'
import brick from '.'

it.each([
  [5, {}, { url: 'https://market.demo.invalid/objects/reserves.json' }],
  [3, { from: 'ipfs' }, { gateway: 'https://ipfs.io' }],
  [3, { from: 'ipfs', gateway: 'https://ipfs.example.com' }, {}],
  [4, { from: 'ipfs' }, {}],
])('gives version %i with %j the settings %j', (version, settings, added) => {
  expect(migrateSettings(brick, version, settings).settings).toEqual({ ...settings, ...added })
})

it.each([
  [2, {}, 'sha256', 'corrected'],
  [2, {}, 'value', 'same'],
  [3, {}, 'sha256', 'same'],
  [1, { from: 'ipfs' }, 'sha256', 'same'],
  [4, { from: 'ipfs' }, 'value', 'corrected'],
  [4, { from: 'ipfs', expect: 'hash' }, 'sha256', 'same'],
  [5, { from: 'ipfs' }, 'value', 'same'],
])('counts version %i with %j and a wire from %s as %s', (version, settings, port, verdict) => {
  expect(migrateSettings(brick, version, settings, { isWired: (output) => output === port }).verdict).toBe(verdict)
})
