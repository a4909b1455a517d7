import { expect, it } from 'vitest'
import { runBrick } from '../kit/run-brick.fixture'
import jsonSelect from '.'

const items = (...rows) => rows.map(([name, v]) => ({ name, v }))
const all = { path: '$[*].v', take: 'all' }
const reserves = items(['A', 1.5], ['B', 2], ['Total reserves', 3.5])
const days = [
  { date: '2026-11-20', usd: 1.1 },
  { date: '2026-09-01', usd: 1.2, xxa: 117 },
]

it.each([
  [reserves, all, 'total_row'],
  [reserves, { ...all, totals: 'leave-out' }, '1.5,2'],
  [reserves, { ...all, totals: 'keep' }, '1.5,2,3.5'],
  [reserves, { ...all, take: 'last' }, '3.5'],
  [{ a: 1, b: 2, total: 3 }, { ...all, path: '$.*' }, 'total_row'],
  [{ a: 1, b: 2, total: 3 }, { ...all, path: "$['a','b','total']" }, '1,2,3'],
  [
    [
      ['A', 1],
      ['B', 2],
      ['Gesamt', 3],
    ],
    { ...all, path: '$[*][1]' },
    'total_row',
  ],
  [items(['A', 100], ['B', 200], ['All accounts', 300]), all, '100,200,300 with a warning'],
  [items(['A', 10], ['B', 20], ['C', 30]), all, '10,20,30'],
  [items(['Shell', 31], ['Total SE', 55], ['BP', 5]), all, '31,55,5'],
  [items(['Total', 1], ['Total', 2], ['Total', 3]), all, '1,2,3'],
  [items(['A', 12.5], ['B', 999.9], ['C', 14]), all, '12.5,999.9,14 with a warning'],
  [[{ price: 5 }, { price: 999.99 }], { ...all, path: '$[*].price' }, '5,999.99'],
  [days, { path: '$..xxa', take: 'first' }, '117 with a warning'],
  [days, { path: '$..usd', take: 'first' }, '1.1'],
])('checks the items of list %#', async (json, config, expected) => {
  const result = await runBrick(jsonSelect, { config, inputs: { json } }).then(
    ({ outputs, reasons }) => `${outputs.value}${reasons.some((reason) => reason.startsWith('Warning')) ? ' with a warning' : ''}`,
    ({ code }) => code,
  )
  expect(result).toBe(expected)
})
