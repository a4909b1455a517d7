import { expect, test } from 'vitest'
import { bricks } from '../../../bricks'
import { catalogueOf } from '../../workflow/compile/resolve'
import { reasonOf } from './tail-reason'

const catalogue = catalogueOf(bricks)

test.each([
  [2, 1, 'moved; still'],
  [20, 0, 'None of the 20 feeds is due.'],
  [20, 1, '1 of 20 feeds is due: F0.'],
  [20, 7, '7 of 20 feeds are due: F0, F1, F2, F3 and 3 more.'],
  [20, 20, 'All 20 feeds are due.'],
])('the reason of a run with %i feeds of which %i are due is “%s”', (count, due, reason) => {
  const names = Array.from({ length: count }, (_, at) => `F${at}`)
  const content = {
    plan: { steps: names.map((name) => ({ id: `gate-${name}`, kind: 'state', brick: 'deviation', version: 3 })) },
    settlements: names.map((node) => ({ node, feed: { description: node } })),
  }
  const traces = names.flatMap((name, at) => [
    [`gate-${name}`, { state: 'ok', reason: at < due ? 'moved' : 'still' }],
    [name, { state: at < due ? 'ok' : 'skipped' }],
  ])
  expect(reasonOf({ content }, Object.fromEntries(traces), due > 0 ? 'settle' : 'skip', catalogue)).toBe(reason)
})

test('a script’s gas is no reason to write, and a Safe is not said to be written to in every run', () => {
  const plan = { steps: [{ id: 'sum', kind: 'transform', brick: 'script', version: 1 }] }
  const traces = { sum: { state: 'ok', reason: '9 of 100 gas used' } }
  const reasonFor = (point: object) => reasonOf({ content: { plan, settlements: [point] } }, traces, 'settle', catalogue)
  expect(reasonFor({})).toBe('Every run writes.')
  expect(reasonFor({ account: {} })).toBe('Each run makes the Safe’s calls that are still open.')
})
