import { ED25519_TORSION_SUBGROUP, ed25519 } from '@noble/curves/ed25519.js'
import { bytesToNumberLE, numberToBytesLE } from '@noble/curves/utils.js'
import { sha512 } from '@noble/hashes/sha2.js'
import { concatBytes, hexToBytes } from '@noble/hashes/utils.js'
import { expect, test, vi } from 'vitest'
import { createEd25519Verifier } from './ed25519'

const { Point } = ed25519
const ORDER = Point.Fn.ORDER
const SECRET = 123_456_789n
const message = new TextEncoder().encode('1795357920.{"price":"1"}')
const torsion = ED25519_TORSION_SUBGROUP.map((hex) => Point.fromHex(hex))
const honestKey = Point.BASE.multiply(SECRET)

/** Signs with any key encoding and nonce point, as no library would. */
function craft(key: Uint8Array, secret: bigint, nonce: bigint, noncePoint: Uint8Array, extra = 0n): Uint8Array {
  const challenge = bytesToNumberLE(sha512(concatBytes(noncePoint, key, message))) % ORDER
  return concatBytes(noncePoint, numberToBytesLE(((nonce + challenge * secret) % ORDER) + extra, 32))
}

test('the result is noble’s for the cases on which Ed25519 libraries disagree', () => {
  const nonCanonicalIdentities = [`ee${'ff'.repeat(30)}7f`, `01${'00'.repeat(30)}80`].map((hex) => hexToBytes(hex))
  const smallOrder = [...torsion.slice(0, 3).map((point) => point.toBytes()), ...nonCanonicalIdentities]
  const mixedOrder = (point: typeof honestKey) => torsion.slice(0, 3).map((small) => point.add(small).toBytes())
  const keys = [...mixedOrder(honestKey).map((key) => ({ key, secret: SECRET })), ...smallOrder.map((key) => ({ key, secret: 0n }))]
  const nonces = [
    ...mixedOrder(Point.BASE.multiply(7n)).map((point) => ({ point, nonce: 7n })),
    ...smallOrder.map((point) => ({ point, nonce: 0n })),
  ]
  const results = keys.flatMap(({ key, secret }) => {
    const verify = createEd25519Verifier(key)
    return nonces.flatMap(({ point, nonce }) =>
      [0n, ORDER].map((extra) => {
        const signature = craft(key, secret, nonce, point, extra)
        const expected = ed25519.verify(signature, message, key, { zip215: false })
        expect(verify(signature, message)).toBe(expected)
        return expected
      }),
    )
  })
  expect(new Set(results)).toEqual(new Set([true, false]))
})

test('Node.js verifies with OpenSSL, and a browser gets the same results without it', () => {
  const key = honestKey.toBytes()
  const signature = craft(key, SECRET, 7n, Point.BASE.multiply(7n).toBytes())
  const results = () => [message, message.slice(1)].map((signed) => createEd25519Verifier(key)(signature, signed))
  const native = vi.spyOn(process.getBuiltinModule('node:crypto'), 'verify')
  expect(results()).toEqual([true, false])
  expect(native.mock.results.map(({ value }) => value)).toEqual([true, false])
  vi.spyOn(process, 'getBuiltinModule').mockReturnValue(undefined)
  expect(results()).toEqual([true, false])
  expect(native).toHaveBeenCalledTimes(2)
})
