import { concatHex, decodeFunctionData, getCreate2Address, slice } from 'viem'
import { expect, test } from 'vitest'
import { anchorAbi } from '../../contracts/abi.gen'
import { createMovableFeedCall, encodeHandOver, encodeOpen, movableFeedAddress } from './second-generation'

const id = (byte) => `0x${byte.repeat(32)}`
const [a, b, c] = ['11', '22', '33'].map((byte) => `0x${byte.repeat(20)}`)
const key = { deployment: id('01'), nodeKey: id('02'), decimals: 8, description: 'ETH / USD', controller: c }

test('a feed’s address never changes, and is where its creation puts it', () => {
  expect([movableFeedAddress(key), movableFeedAddress({ ...key, keepsAll: true })]).toMatchInlineSnapshot(`
    [
      "0x8Ae6537c7b7d18D2D1F187B7a8A46645062AeFf6",
      "0x4412798bE88545b22b4dd0d823E433Bd16Bb8aF0",
    ]
  `)
  const { to, data } = createMovableFeedCall(key)
  expect(getCreate2Address({ from: to, salt: slice(data, 0, 32), bytecode: slice(data, 32) })).toBe(movableFeedAddress(key))
})

test.each([
  ['open', encodeOpen],
  ['handOver', encodeHandOver],
])('a call of %s carries the new set, its times and the signatures of the old one', (functionName, encode) => {
  const signature = `0x${'07'.repeat(65)}`
  const call = { signers: [c, a], validityMs: 5n, deadlineMs: 9n, authority: { addresses: [b, a], signatures: [{ signer: b, signature }] } }
  expect(decodeFunctionData({ abi: anchorAbi, data: encode(id('01'), call) })).toEqual({
    functionName,
    args: [id('01'), concatHex([a, c]), 5n, 9n, { members: concatHex([a, b]), bitmap: 0b10, signatures: signature }],
  })
})
