import { expect, test } from 'vitest'
import type { Value } from '../kit'
import { runBrick } from '../kit/run-brick.fixture'
import { eventAt } from '../kit/sighting.fixture'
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
  ['below zero, nearer to it is up', [-100, -50], 10, {}, { 1: '50' }],
  ['a move from 0 passes in both directions', [0, 0, -80, 0, 5], 10, {}, { 2: '-100', 3: '100', 4: '100' }],
  ['a fall from 0 is no rise', [0, -80], 10, { direction: 'up' }, {}],
])('%s', async (_, values, everyMinutes, config, moves) => {
  expect((await play(values, everyMinutes, config)).moves).toEqual(moves)
})

test('frequent runs keep little, and lose no dip', async () => {
  const values = Array.from({ length: 900 }, (_, at) => (at === 403 ? 95 : 100 + (at % 4)))
  expect((await play(values, 0.1)).state).toSatisfy((kept: unknown[]) => kept.length <= 3 * 61)
  expect((await play([...values, 104.5], 0.1)).moves).toEqual({ 900: '10' })
})

test('events that are made up for count by their blocks’ times', async () => {
  const at = (timeMs: number) => ({ kind: 'block', block: { number: 1, hash: `0x${'0'.repeat(64)}`, timeMs } })
  const { remembered: state = null } = await runBrick(brick, { inputs: { value: '100' }, trigger: at(0) })
  expect((await runBrick(brick, { state, inputs: { value: '200' }, trigger: at(7_200_000) })).outputs).toEqual({})
})

test('the value of a chain event holds until the next event', async () => {
  const given = { state: [{ atMs: 0, amount: '100' }], inputs: { value: '50' }, trigger: eventAt(86_400_000) }
  expect((await runBrick(brick, given)).outputs).toMatchObject({ percent: '-50' })
})
