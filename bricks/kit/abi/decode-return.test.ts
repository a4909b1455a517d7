import { concat, encodeAbiParameters, parseAbiParameters, toHex } from 'viem'
import { expect, it } from 'vitest'
import { decodeReturn } from './decode-return'
import { readFunction } from './signature'

const words = (...all: bigint[]) => concat(all.map((word) => toHex(word, { size: 32 })))
const decode = (returns: string, data: `0x${string}`) => decodeReturn(readFunction(`f() returns (${returns})`), data)
const encode = (types: string, values: unknown[]) => encodeAbiParameters(parseAbiParameters(types), values)

it.each<[string, unknown[]]>([
  ['int24, bool', [-200_910, true]],
  ['uint256[]', [[]]],
  ['string, uint8[2]', ['Wrapped Ether', [1, 2]]],
  ['(string name, int256[] prices)[] markets', [[{ name: 'ETH', prices: [-1n, 2n] }]]],
])('decodes %s when the data has exactly that length', (types, values) => {
  expect(decode(types, encode(types, values))).toEqual(values)
})

it('measures a string by its bytes, even if they are not valid UTF-8 or end in NUL', () => {
  expect(decode('string', encode('bytes', [`0x4d${'00'.repeat(40)}`]))).toHaveLength(1)
  expect(decode('string', encode('bytes', [`0x${'ff'.repeat(32)}`]))).toHaveLength(1)
})

it.each([
  ['int256 answer', words(7n, 3000n, 1n, 1n, 7n), 'returned 5 words of 32 bytes, but its signature describes only 1', 'uint256[4] padding'],
  ['uint256', words(32n, 2n, 3000n, 15n), 'returned 4 words', 'a list'],
  ['uint256', words(32n, 0n), 'returned 2 words', 'a list'],
  ['bytes32', encode('string', ['USDC']), 'returned 3 words', 'a string'],
  ['string', encode('string, uint256', ['ETH', 1n]), 'describes only 3', 'List every result'],
  ['uint256', concat([words(1n), '0x01']), 'returned 2 words', 'List every result'],
  ['uint256, uint256', words(1n), 'does not fit', 'Check the types'],
])('refuses data that does not have the length of %s', (returns, data, message, remedy) => {
  expect(() => decode(returns, data)).toThrow(
    expect.objectContaining({ code: 'abi_mismatch', message: expect.stringContaining(message), remedy: expect.stringContaining(remedy) }),
  )
})
