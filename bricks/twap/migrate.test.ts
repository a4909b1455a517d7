import { expect, it } from 'vitest'
import { migrateSettings } from '../../engine/workflow/compile/migrate-nodes'
import { runBrick } from '../kit/run-brick.fixture'
import brick from '.'

const nowMs = 1_800_000_120_000

it('corrects version 1, and goes on from its history', async () => {
  expect(migrateSettings(brick, 1, { windowMs: 600_000 })).toMatchObject({ verdict: 'corrected', settings: { windowMs: 600_000 } })
  // The code of version 1 wrote this state.
  const state = {
    points: [
      [1800000000000, '0'],
      [1800000060000, '6000000'],
    ],
    amount: '200',
  }
  expect((await runBrick(brick, { inputs: { value: '300' }, state, nowMs })).outputs).toMatchObject({ value: '150', covered: '120000' })
})
