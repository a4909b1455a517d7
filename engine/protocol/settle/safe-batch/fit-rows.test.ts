import fc from 'fast-check'
import { concatHex, pad, toHex, zeroAddress } from 'viem'
import { expect, test } from 'vitest'
import { splitList } from '../../agree/due-rows'
import { costOf, fitRows, spend } from './fit-rows'

const refusal = { code: 'safe_call_failed', message: 'It is blocked.', remedy: '' }
const rowOf = (value: bigint, index: number) => ({
  index,
  id: `${index}`,
  key: toHex(index + 1, { size: 32 }),
  calls: [{ rule: 0n, to: zeroAddress, value, data: '0x', gas: 1 }],
})
const positionsOf = (rows) => rows.map(({ index }) => index)

test('the due rows are those that paying one by one would pay, and every other row is held once', () =>
  fc.assert(
    fc.asyncProperty(
      fc.array(fc.tuple(fc.bigInt(1n, 50n), fc.boolean()), { maxLength: 30, size: 'max' }),
      fc.tuple(fc.bigInt(0n, 300n), fc.bigInt(0n, 300n), fc.integer({ min: 1, max: 5 })),
      async (listed, [allowance, balance, rowsPerReport]) => {
        const rows = listed.map(([value], index) => rowOf(value, index))
        const budgets = Object.entries({ allowance, balance }).map(([kind, left]) => ({
          kind,
          left,
          asset: zeroAddress,
          decimals: 0,
        }))
        const simulate = async (batch) => {
          const at = batch.findIndex(({ index }) => listed[index][1])
          return at < 0 ? undefined : { at, refusal }
        }
        const { due, held } = await fitRows(rows, { rowsPerReport, budgets, simulate, free: new Set() })
        let left = allowance < balance ? allowance : balance
        const expected = listed.flatMap(([value, isBlocked], index) => {
          if (isBlocked || value > left) return []
          left -= value
          return index
        })
        expect(positionsOf(due)).toEqual(expected)
        expect(positionsOf([...due, ...held]).sort((a, b) => a - b)).toEqual(positionsOf(rows))
      },
    ),
  ))

test('rows beyond a step’s slots are held', async () => {
  const rows = Array.from({ length: 258 }, (_, index) => rowOf(1n, index))
  const { due, held } = await fitRows(rows, { rowsPerReport: 1, budgets: [], simulate: async () => undefined, free: new Set() })
  expect([due.length, positionsOf(held)]).toEqual([256, [256, 257]])
})

test('a proposal cannot add, repeat or reorder rows, or have a refused one paid', () => {
  const rows = [rowOf(1n, 0), { ...rowOf(1n, 1), refusal }, rowOf(1n, 2), rowOf(1n, 3)]
  expect(splitList({ rows, rowsPerReport: 9, encode: positionsOf }, [3, 1, 0, 3, 7]).parts).toEqual([[0, 3]])
})

test('each row that lacks funds is held for that, and smaller rows after it are paid', async () => {
  const budgets = [{ kind: 'balance', asset: zeroAddress, decimals: 1, left: 7n }]
  const { held } = await fitRows([5n, 3n, 1n, 4n].map(rowOf), {
    rowsPerReport: 2,
    budgets,
    simulate: async () => undefined,
    free: new Set(),
  })
  expect(held.map(({ index, refusal }) => `${index} ${refusal.code}`)).toEqual(['1 safe_short_of_funds', '3 safe_short_of_funds'])
})

const fitInto = (rows, budget, free = []) =>
  fitRows(rows, {
    rowsPerReport: 9,
    budgets: [{ asset: zeroAddress, decimals: 0, ...budget }],
    simulate: async () => undefined,
    free: new Set(free),
  })

test('an approval uses a token’s allowance but not its balance, and other tokens and coins use neither', () => {
  const asset = pad('0x0a', { size: 20 })
  const call = (to, selector, amount) => ({ to, value: 100n, data: concatHex([selector, pad('0x01'), toHex(amount, { size: 32 })]) })
  const calls = [
    call(asset, '0xa9059cbb', 1),
    call(asset, '0x095ea7b3', 2),
    call(zeroAddress, '0xa9059cbb', 4),
    call(asset, '0x12345678', 8),
  ]
  expect(['allowance', 'balance'].map((kind) => costOf({ kind, asset }, calls))).toEqual([3n, 1n])
  expect(spend([{ kind: 'allowance', asset, left: 2n }], calls)).toMatchObject([{ left: 0n }])
})

test('a row whose key is used costs nothing, and the last unit of a budget can be spent', async () => {
  const rows = [5n, 5n, 1n].map(rowOf)
  expect(positionsOf((await fitInto(rows, { kind: 'allowance', left: 5n }, [rows[0].key])).due)).toEqual([0, 1])
})

test.each([
  [{ to: 5n, periodS: 86_400 }, /^Wait until the allowance refills/],
  [{ to: 4n, periodS: 86_400 }, /^No refill covers it/],
  [undefined, /^No refill covers it/],
])('a row of 5 is told to wait only for a refill that covers it (%#)', async (refill, remedy) => {
  const { held } = await fitInto([rowOf(5n, 0)], { kind: 'allowance', left: 1n, refill })
  expect(held).toMatchObject([{ refusal: { code: 'safe_over_allowance', remedy: expect.stringMatching(remedy) } }])
})
