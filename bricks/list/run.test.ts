import { expect, it } from 'vitest'
import type { Value } from '../kit'
import { runBrick } from '../kit/run-brick.fixture'
import list from '.'

const run = async (value: Value, config: Record<string, unknown>, more = {}) =>
  (await runBrick(list, { config: { operation: 'sum', ...config }, inputs: { value, ...more } })).outputs.value

const rain = (last: number) => [...Array.from({ length: 29 }, () => 4), last]

it.each<[Value, Record<string, unknown>, string]>([
  [[], {}, 'too_few_items'],
  [[null], { nulls: 'leave-out' }, 'too_few_items'],
  [[], { operation: 'filter', formula: 'item > 1' }, 'too_few_items'],
  ...[-999, -9999, -999.9, -99999, -99.9, -32768, 9999, 9.96921e36].map((fill): [Value, Record<string, unknown>, string] => [
    rain(fill),
    {},
    'fill_value',
  ]),
  [[1013, 1009, -999], { operation: 'mean' }, 'fill_value'],
  [[-999, -999], { operation: 'mean' }, 'fill_value'],
  [rain(-999), { operation: 'min' }, 'fill_value'],
  [rain(-999), { operation: 'map', formula: 'item * 25.4' }, 'fill_value'],
  [rain(-999), { operation: 'filter', formula: 'item < 1' }, 'fill_value'],
  [rain(4), { minItems: 31 }, 'too_few_items'],
  [rain(4), { maxItems: 29 }, 'list_too_long'],
  [rain(-1), { minValue: '0' }, 'item_out_of_range'],
  [rain(4000), { maxValue: '500' }, 'item_out_of_range'],
])('refuses list %#', async (value, config, code) => {
  await expect(run(value, config)).rejects.toMatchObject({ code })
})

it.each<[Value, Record<string, unknown>, Value]>([
  [[], { emptyValue: '0' }, '0'],
  [[], { operation: 'count' }, '0'],
  [[-1200, 500, -999], {}, '-1699'],
  [[10, 30, 9999], {}, '10039'],
  [rain(-999), { fillValues: 'keep' }, '-883'],
  [rain(-999), { fillValues: 'leave-out' }, '116'],
  [rain(-999), { operation: 'max' }, '4'],
  [[4, -999], { operation: 'filter', formula: 'item >= 0' }, ['4']],
  [rain(0), { minItems: 30, maxItems: 30, minValue: '0', maxValue: '500' }, '116'],
])('accepts list %#', async (value, config, result) => {
  expect(await run(value, config)).toEqual(result)
})

it('compares the lengths of items and weights before it leaves nulls out', async () => {
  const result = run([1, null, 3], { operation: 'weighted-mean', nulls: 'leave-out' }, { weights: [1, 2] })
  await expect(result).rejects.toMatchObject({ code: 'bad_weights' })
})

it('treats the spellings of an address or a symbol as equal', async () => {
  const address = '0xAb5801a7D398351b8bE11C439e05C5B3259aeC9B'
  const items = [address.toLowerCase(), address, 'MKR', `0x4d4b52${'00'.repeat(29)}`, 'mkr']
  expect(await run(items, { operation: 'unique', items: 'text' })).toEqual([items[0], 'MKR', 'mkr'])
  expect(await run(items, { operation: 'filter', items: 'text', formula: `item in ["${address}", "MKR"]` })).toEqual(items.slice(0, 4))
})
