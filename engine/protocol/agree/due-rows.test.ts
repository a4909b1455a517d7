import { expect, test } from 'vitest'
import { splitList, writeOfSlot } from './due-rows'

const refusal = { code: 'bad_input', message: 'It has no amount.', remedy: 'Add one.' }
const listOf = (length: number, refused: number[] = [], rowsPerReport = 2) => ({
  rows: Array.from({ length }, (_, index) => ({ index, ...(refused.includes(index) && { refusal }) })),
  rowsPerReport,
  encode: (rows) => rows.map(({ index }) => index),
})

test('a dry run pays every valid row and warns of the others, and fails if none is valid', () => {
  expect(splitList(listOf(4, [1]), undefined)).toEqual({
    parts: [[0, 2], [3]],
    warning: expect.stringContaining('1 item of the list is not paid'),
  })
  expect(() => splitList(listOf(1, [0]), undefined)).toThrow('It has no amount.')
})

test('a run without due rows pays nothing, and does not fail for a refused one', () => {
  expect(splitList(listOf(2, [0]), [])).toEqual({ parts: [], warning: undefined })
})

test('a list stays within its step’s 256 slots, and says so only if rows are left', () => {
  expect(splitList(listOf(256, [], 1), undefined).warning).toBeUndefined()
  expect(splitList(listOf(257, [], 1), undefined)).toMatchObject({
    parts: { length: 256 },
    warning: expect.stringContaining('at most 256'),
  })
})

test('a slot belongs to its own write, or else to the first of its step', () => {
  const writes = [{ slot: 0 }, { slot: 1 }, { slot: 256 }]
  expect([1, 511, 512].map((slot) => writeOfSlot(writes, slot)?.slot)).toEqual([1, 256, undefined])
})
