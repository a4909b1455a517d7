import { expect, it } from 'vitest'
import { migrateSettings } from '../../engine/workflow/compile/migrate-nodes'
import brick from '.'

it.each([1, 2])('keeps version %i writing to its URL, or to the example', (version) => {
  const url = 'https://storage.example.com/{{run}}'
  expect(migrateSettings(brick, version, { url })).toEqual({ verdict: 'same', settings: { url } })
  expect(migrateSettings(brick, version, {}).settings).toEqual({ url: brick.config.parse({}).url })
})

it('adds no URL where none is used', () => {
  expect(migrateSettings(brick, 2, { to: 'arweave' }).settings).toEqual({ to: 'arweave' })
})
