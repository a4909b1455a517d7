import { expect, it } from 'vitest'
import { runBrick } from '../kit/run-brick.fixture'
import csv from '.'

const workflow = { itemUses: ['other' as const], paidFields: ['id', 'amount'] }
const rowsOf = async (value: string) => (await runBrick(csv, { inputs: { value }, workflow })).outputs.value

it('notes in a paid row what its number no longer says', async () => {
  expect(await rowsOf('id,amount\na,¥5000\nb,1,200\nTotal rent,7\n12345678901234567890,41')).toEqual([
    { id: 'a', amount: 5000, $written: { amount: '¥5000' } },
    { id: 'b', amount: 1, $problem: 'Row 3 has “1,200”, which may be one number or two cells.' },
    { id: 'Total rent', amount: 7 },
    { id: '12345678901234567890', amount: 41, $endsIn: 'amount' },
  ])
})

it('takes a closing quote as the end of a row', async () => {
  expect(await rowsOf('"id","amount"\n"a","41"')).toEqual([{ id: 'a', amount: 41 }])
})

it('keeps mixed signs as text for a brick that does not pay', async () => {
  const { outputs } = await runBrick(csv, { inputs: { value: 'a,b\n$20,$1\n¥5000,$2\n' } })
  expect(outputs.value).toEqual([
    { a: '$20', b: 1 },
    { a: '¥5000', b: 2 },
  ])
})

const ADDRESS = `0x${'a1'.repeat(20)}`
it.each([
  ['a row with an address is a payment, whatever its label', `Total,3,${ADDRESS}\n`, [{ id: 'Total', amount: 3, to: ADDRESS }]],
  [
    'a bare number that is not last is no total',
    ',3,\nb,4,x\n',
    [
      { id: null, amount: 3, to: null },
      { id: 'b', amount: 4, to: 'x' },
    ],
  ],
  ['a whole address ends a row', `b,4,${ADDRESS}`, [{ id: 'b', amount: 4, to: ADDRESS }]],
  ['a part of one does not', 'b,4,0xa1a1a1', [{ id: 'b', amount: 4, to: '0xa1a1a1', $endsIn: 'to' }]],
  [
    'a short last row is cut off',
    'b,4',
    [{ id: 'b', amount: 4, to: null, $endsIn: 'amount', $problem: 'The file ends in the middle of row 3.' }],
  ],
])('in a pay list, %s', async (_, end, rows) => {
  const inputs = { value: `id,amount,to\na,1,${ADDRESS}\n${end}` }
  const { outputs } = await runBrick(csv, { inputs, workflow: { ...workflow, paidFields: ['id', 'amount', 'to'] } })
  expect(outputs.value.slice(1)).toEqual(rows)
})

it('does not doubt a last cell that is not read', async () => {
  expect(await rowsOf('id,amount,memo\na,41,Re')).toEqual([{ id: 'a', amount: 41, memo: 'Re' }])
})

it('keeps a damaged row that a filter may have missed, so that it is refused by name', async () => {
  const inputs = { value: 'id,amount,status\na,1,due\nb,2,paid\nc,1,200,due\n' }
  const { outputs } = await runBrick(csv, { config: { where: { status: 'due' } }, inputs, workflow })
  expect(outputs.value.map(({ id, $problem }) => [id, $problem !== undefined])).toEqual([
    ['a', false],
    ['c', true],
  ])
})
