import { expect, it } from 'vitest'
import { migrateSettings } from '../../engine/workflow/compile/migrate-nodes'
import { runBrick } from '../kit/run-brick.fixture'
import brick from '.'

const nowMs = 1_800_000_120_000

it('keeps the settings of version 1, and holds a jump from the value that it has written', async () => {
  const { verdict, settings } = migrateSettings(brick, 1, { percent: '5' })
  // The code of version 1 wrote this state.
  const state = { reference: { amount: '100', timeMs: 1800000000000 } }
  const outputsAt = async (value: string) => (await runBrick(brick, { config: settings, inputs: { value }, state, nowMs })).outputs
  expect([verdict, await outputsAt('105'), await outputsAt('106')]).toEqual(['same', { value: '105' }, {}])
})
