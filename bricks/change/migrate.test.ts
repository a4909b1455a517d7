import { expect, it } from 'vitest'
import { migrateSettings } from '../../engine/workflow/compile/migrate-nodes'
import { runBrick } from '../kit/run-brick.fixture'
import brick from '.'

const nowMs = 1_800_000_120_000

it('corrects version 1, and compares with the values that it has stored', async () => {
  expect(migrateSettings(brick, 1, { percent: '5' })).toMatchObject({ verdict: 'corrected', settings: { percent: '5' } })
  // The code of version 1 wrote this state.
  const state = [
    { atMs: 1800000000000, amount: '100' },
    { atMs: 1800000060000, amount: '104' },
  ]
  const outputsAt = async (value: string) => (await runBrick(brick, { inputs: { value }, state, nowMs })).outputs
  expect([await outputsAt('104'), await outputsAt('110')]).toEqual([{}, { moved: true, value: '110', percent: '10' }])
})
