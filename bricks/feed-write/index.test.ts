import { decodeFunctionData, parseAbi } from 'viem'
import { describe, expect, it } from 'vitest'
import { parseType, type Value } from '../kit'
import feedWrite from '.'

const nowMs = 1_795_357_920_214
const id = `0x${'11'.repeat(32)}` as const
const call = (value: Value | undefined, decimals = 8) =>
  feedWrite.settle?.call({
    config: feedWrite.config.parse({ decimals }),
    inputs: value === undefined ? {} : { value },
    inputTypes: {},
    nowMs,
    deployment: id,
    bundle: id,
    run: id,
  })
const decoded = (value: Value, decimals?: number) =>
  decodeFunctionData({ abi: parseAbi(['function write(int256 answer, uint64 observedAtMs)']), data: call(value, decimals)?.data ?? '0x' })

describe('the call', () => {
  it.each<[Value, number, bigint]>([
    ['3482.24', 8, 348_224_000_000n],
    [{ amount: '3482.24', base: 'ETH', quote: 'USD', timeMs: 1, sources: [] }, 8, 348_224_000_000n],
    ['-199.5', 0, -200n],
    ['0.000000995', 8, 100n],
    ['0', 8, 0n],
    ['1', 18, 10n ** 18n],
  ])('writes %j with %i decimals as %s', (value, decimals, answer) => {
    expect(decoded(value, decimals)).toEqual({ functionName: 'write', args: [answer, BigInt(nowMs)] })
  })
  it('has the bytes that Solidity expects', () => {
    // 8fe471cc is the feed’s own selector, as solc lists it among its methods.
    expect(call('1', 0)?.data).toBe(`0x8fe471cc${'1'.padStart(64, '0')}${nowMs.toString(16).padStart(64, '0')}`)
  })
  it.each([
    ['0.0000000049', 8, 'would make it 0', '10 decimals or more'],
    ['0.000000015', 8, 'would change it by more than 1 %', '9 decimals or more'],
    ['-1.5', 0, 'would change it', '1 decimal or more'],
    [`0.${'0'.repeat(40)}1`, 18, 'would make it 0', 'a smaller unit'],
  ])('refuses %s with %i decimals', (value, decimals, why, remedy) => {
    const { refused } = call(value, decimals) ?? {}
    expect(refused).toMatchObject({ code: 'value_lost', message: expect.stringContaining(why), remedy: expect.stringContaining(remedy) })
  })
  it('refuses what no feed can hold, and nothing at all', () => {
    const most = 2n ** 175n - 1n
    expect(decoded(String(most), 0).args[0]).toBe(most)
    for (const beyond of [most + 1n, -most - 2n, 10n ** 78n])
      expect(() => call(String(beyond), 0)).toThrow(expect.objectContaining({ code: 'overflow' }))
    expect(() => call(undefined)).toThrow(expect.objectContaining({ code: 'input_missing' }))
  })
})

describe('the feed', () => {
  it.each([
    ['price(ETH/USD)', '', 'ETH / USD'],
    ['decimal(USD)', '', 'USD'],
    ['decimal', '', 'value'],
    ['price(ETH/USD)', 'My feed', 'My feed'],
  ])('of %s called “%s” is described as %s', (type, description, expected) => {
    expect(feedWrite.settle?.feed?.(feedWrite.config.parse({ description }), { value: parseType(type) })).toEqual({
      decimals: 8,
      description: expected,
    })
  })
})

it.each(['3000.25', '-0.5'])('reports the value %s that its call writes', (amount) => {
  const results = feedWrite.settle?.results?.(feedWrite.config.parse({ decimals: 6 }), call(amount, 6)?.data)
  expect(results).toEqual([{ kind: 'value', amount }])
})
