import fc from 'fast-check'
import { bytesToHex, decodeEventLog, encodeAbiParameters, type Hex, parseAbiParameters, slice, zeroHash } from 'viem'
import { expect, test } from 'vitest'
import { anchorAbi, oracleAnchorAbi } from '../../contracts/abi.gen'
import { DELIVERY_SELECTORS, readDeliveryEvent } from './delivery-event'

const [SETTLED = '0x', REDELIVERED = '0x'] = DELIVERY_SELECTORS
const hex = (size: number) => fc.uint8Array({ minLength: size, maxLength: size }).map((bytes) => bytesToHex(bytes))
const settledData = (slot: number, receiver: Hex, delivered: boolean) =>
  encodeAbiParameters(parseAbiParameters('uint32, address, bool'), [slot, receiver, delivered])

test('reads the events of both anchors as viem does', () => {
  const fields = fc.tuple(fc.integer({ min: 0, max: 2 ** 32 - 1 }), hex(20), fc.boolean())
  fc.assert(
    fc.property(hex(32), hex(32), fields, fc.boolean(), (deployment, run, [slot, receiver, delivered], isSettled) => {
      const topics: [Hex, Hex, Hex] = [isSettled ? SETTLED : REDELIVERED, deployment, run]
      const data = slice(settledData(slot, receiver, delivered), 0, isSettled ? 96 : 64)
      for (const abi of [anchorAbi, oracleAnchorAbi])
        expect(readDeliveryEvent({ topics, data })).toEqual({ delivered: true, ...decodeEventLog({ abi, topics, data }).args, receiver })
    }),
  )
})

test('ignores other events', () => {
  expect(readDeliveryEvent({ topics: [], data: '0x' })).toBeNull()
  expect(readDeliveryEvent({ topics: [zeroHash, zeroHash, zeroHash], data: '0x' })).toBeNull()
})

test('never takes a malformed event for a delivery', () => {
  const data = settledData(0, `0x${'11'.repeat(20)}`, false)
  const topics = [SETTLED, zeroHash, zeroHash]
  expect(() => readDeliveryEvent({ topics, data: slice(data, 0, 64) })).toThrow('malformed')
  expect(() => readDeliveryEvent({ topics, data: `0x${data.slice(2, -1)}2` })).toThrow('malformed')
  expect(() => readDeliveryEvent({ topics, data: `${data}00` })).toThrow('malformed')
  expect(() => readDeliveryEvent({ topics: [SETTLED], data })).toThrow('malformed')
  expect(() => readDeliveryEvent({ topics: [SETTLED, zeroHash], data })).toThrow('malformed')
  expect(() => readDeliveryEvent({ topics: [REDELIVERED, zeroHash, zeroHash], data })).toThrow('malformed')
  expect(() => readDeliveryEvent({ topics: [REDELIVERED, zeroHash, zeroHash], data: '0x' })).toThrow('malformed')
})

test('reads data that a node gives in upper case', () => {
  const receiver = `0x${'ab'.repeat(20)}` as const
  const data = `0x${settledData(10, receiver, true).slice(2).toUpperCase()}` as const
  expect(readDeliveryEvent({ topics: [SETTLED, zeroHash, zeroHash], data })).toMatchObject({ slot: 10, receiver })
})
