import { expect, it } from 'vitest'
import { runBrick } from '../kit/run-brick.fixture'
import brick from '.'

const inputs = { value: 'Code,Currency,Price\nWXYZ,GBP,66.00\nABCD,GBp,4082.00\n' }
const named = expect.stringContaining('Row 3 has “GBp” in the column “Currency”, not “GBP”.')
const inOrder = { column: 'Price', where: { Code: 'ABCD', Currency: 'GBP' } }
const reversed = { column: 'Price', where: { Currency: 'GBP', Code: 'ABCD' } }

it.each([inOrder, reversed])('refuses a row that matches $where only if case is ignored', async (config) => {
  await expect(runBrick(brick, { config, inputs })).rejects.toMatchObject({ code: 'row_missing', message: named })
})

it('refuses another setting beside a confirmed source, and parts that contradict each other', () => {
  const confirmed = { csv: { delimiter: 'comma', headerRow: 1 }, value: { path: '$[*].Price', as: 'decimal' }, rows: { take: 'one' } }
  const check = (settings: object) => brick.check?.({ config: brick.config.parse(settings), inputs: {} })
  expect(check({ confirmed })).toEqual([])
  expect(check({ confirmed, column: 'Close' })).toMatchObject([{ code: 'bad_confirmation', path: 'column' }])
  expect(check({ confirmed: { ...confirmed, rows: { take: 'newest' } } })).toMatchObject([{ code: 'bad_confirmation', path: 'confirmed' }])
})
