import { expect, it } from 'vitest'
import { migrateSettings } from '../../engine/workflow/compile/migrate-nodes'
import brick from '.'

it('lets version 1 keep its example URL and the installation’s list', () => {
  expect(migrateSettings(brick, 1, {})).toEqual({
    verdict: 'same',
    settings: { url: 'https://api.example.com/values', followInstallation: true },
  })
})

it.each([2, 3, 4])('keeps the settings of version %i', (version) => {
  expect(migrateSettings(brick, version, { ignoreBodyErrors: true })).toEqual({ verdict: 'same', settings: { ignoreBodyErrors: true } })
})
