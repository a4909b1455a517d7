import { expect, it } from 'vitest'
import { migrateSettings } from '../../engine/workflow/compile/migrate-nodes'
import { runBrick } from '../kit/run-brick.fixture'
import brick from '.'

it('never passes again after version 1 has written', async () => {
  const { verdict, settings } = migrateSettings(brick, 1, {})
  // The code of version 1 wrote this state.
  const state = 'written'
  const { outputs, remembered } = await runBrick(brick, { config: settings, inputs: { value: '1' }, state })
  expect([verdict, outputs, remembered]).toEqual(['same', {}, undefined])
  expect(brick.state?.rearmedState?.(brick.config.parse(settings))).toBeUndefined()
})
