import { expect, it } from 'vitest'
import { migrateSettings } from '../../engine/workflow/compile/migrate-nodes'
import brick from '.'

it('keeps the settings of version 1', () => {
  expect(migrateSettings(brick, 1, { status: 202 })).toEqual({ verdict: 'same', settings: { status: 202 } })
})
