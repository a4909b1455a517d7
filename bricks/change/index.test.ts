import { expect, test } from 'vitest'
import type { Value } from '../kit'
import { runBrick } from '../kit/run-brick.fixture'
import brick from '.'

async function play(values: number[], everyMinutes: number, config = {}) {
  let state: Value = null
  const moves: Record<number, unknown> = {}
  for (const [at, value] of values.entries()) {
    const ran = await runBrick(brick, { config, state, inputs: { value: String(value) }, nowMs: Math.round(at * everyMinutes * 60_000) })
    state = ran.remembered ?? null
    if (ran.outputs.moved) moves[at] = ran.outputs.percent
  }
  return { moves, state }
}

test.each([
  ['a rise counts from the lowest, once', [105, 100, 109.99, 110, 111, 121], 10, {}, { 3: '10', 5: '10' }],
  ['a slow drift is no move', [100, 104, 108, 112, 116], 30, {}, {}],
  ['a fall counts from the highest', [100, 150, 120], 10, { direction: 'down' }, { 2: '-20' }],
  ['a fall is no rise', [100, 50], 10, { direction: 'up' }, {}],
  ['a run that is a little late still compares', [100, 80], 61, {}, { 1: '-20' }],
  ['one after a long break does not', [100, 80], 120, {}, {}],
  ['below zero, nearer to it is up; zero itself is no base', [0, -100, -50], 10, {}, { 2: '50' }],
])('%s', async (_, values, everyMinutes, config, moves) => {
  expect((await play(values, everyMinutes, config)).moves).toEqual(moves)
})

test('frequent runs keep little, and lose no dip', async () => {
  const values = Array.from({ length: 900 }, (_, at) => (at === 403 ? 95 : 100 + (at % 4)))
  expect((await play(values, 0.1)).state).toSatisfy((kept: unknown[]) => kept.length <= 3 * 61)
  expect((await play([...values, 104.5], 0.1)).moves).toEqual({ 900: '10' })
})
