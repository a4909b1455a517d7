import fc from 'fast-check'
import { bytesToHex, type Hex, keccak256, numberToHex, parseSignature, serializeTransaction as serializeWithViem } from 'viem'
import { expect, test } from 'vitest'
import { signerOf } from '../vault'
import { hashTransaction, payerOf } from './payer'
import { serializeTransaction, type UnsignedTransaction } from './serialize-transaction'

const hex = (minLength: number, maxLength: number) => fc.uint8Array({ minLength, maxLength, size: 'max' }).map((bytes) => bytesToHex(bytes))
/** Numbers of every length, because RLP drops leading zeros and has special forms for 0 and for one small byte. */
const uint = (maxBits: number) => fc.nat(maxBits).chain((bits) => fc.bigInt(0n, 2n ** BigInt(bits) - 1n))

const transactions = fc
  .record({
    chainId: uint(50).map((id) => Number(id) + 1),
    nonce: uint(32).map(Number),
    gas: uint(64),
    to: fc.option(hex(20, 20), { nil: undefined }),
    value: uint(256),
    data: fc.oneof(hex(0, 1), hex(0, 60), hex(200, 1_200)),
    fees: fc.tuple(uint(128), uint(128)),
    isLegacy: fc.boolean(),
  })
  .map(
    ({ fees: [base, tip], isLegacy, ...common }): UnsignedTransaction =>
      isLegacy
        ? { ...common, type: 'legacy', gasPrice: base }
        : { ...common, type: 'eip1559', maxFeePerGas: base + tip, maxPriorityFeePerGas: tip },
  )
const scalar = uint(255).map((value) => numberToHex(value + 1n, { size: 32 }).slice(2))
const signatures = fc.tuple(scalar, scalar, fc.constantFrom('1b', '1c')).map((parts): Hex => `0x${parts.join('')}`)

const transfer = { type: 'legacy', chainId: 1, nonce: 0, gas: 21_000n, gasPrice: 1n, value: 0n, data: '0x' } as const
const to = '0xCc000000000000000000000000000000000000aA'

test('gives the same bytes as viem, with and without a signature', () => {
  fc.assert(
    fc.property(transactions, signatures, (transaction, signature) => {
      expect(serializeTransaction(transaction)).toBe(serializeWithViem(transaction))
      expect(serializeTransaction(transaction, signature)).toBe(serializeWithViem(transaction, parseSignature(signature)))
    }),
    { numRuns: 200 },
  )
})

test('gives the same bytes and hash as viem for calldata of more than 65,535 bytes', () => {
  const large = { ...transfer, to: `0x${'11'.repeat(20)}`, data: `0x${'Ab'.repeat(70_000)}` } as const
  expect(serializeTransaction(large)).toBe(serializeWithViem(large))
  expect(hashTransaction(serializeTransaction(large))).toBe(keccak256(serializeWithViem(large)))
})

test('a payer with a native signer signs exactly as viem’s account does', async () => {
  const key = `0x${'42'.repeat(32)}` as const
  const [native, plain] = [payerOf(key, signerOf(key).sign), payerOf(key)]
  await fc.assert(
    fc.asyncProperty(transactions, async (transaction) => {
      expect(await native.sign(transaction)).toBe(await plain.sign(transaction))
    }),
    { numRuns: 20 },
  )
})

test('rejects what cannot be encoded', () => {
  expect(() => serializeTransaction({ ...transfer, to, value: -1n })).toThrow('negative number -1')
  expect(() => serializeTransaction({ ...transfer, to: '0x1234' })).toThrow('malformed')
  expect(() => serializeTransaction({ ...transfer, to, data: '0x123' })).toThrow('malformed')
  expect(() => serializeTransaction({ ...transfer, to, data: '0xzz' })).toThrow('malformed')
})
