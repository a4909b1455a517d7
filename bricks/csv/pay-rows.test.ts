import { expect, it } from 'vitest'
import { runBrick } from '../kit/run-brick.fixture'
import csv from '.'

const workflow = { expectsReaderChecks: false, itemUses: ['other' as const], paidFields: ['id', 'amount'] }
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
