import { type Hex, keccak256, pad, stringToBytes, zeroAddress, zeroHash } from 'viem'
import { hashCalls, type KeyRecord } from '../settle/safe-batch/batch'
import type { PaymentJob, PaymentRequest } from './payment'
import { requestOf } from './requests'

export const JOB: PaymentJob = { deployment: pad('0xd1'), chain: 'eip155:1', safe: pad('0x5afe', { size: 20 }), job: pad('0x10b') }
export const PAYEE = pad('0xbee', { size: 20 })

export const keyOf = (id: string | undefined): Hex => (id === undefined ? zeroHash : keccak256(stringToBytes(id)))
export const runOf = (number: number) => ({ id: pad(`0x${number}`, { dir: 'right' }), number })

const callsOf = (amount: number | undefined) =>
  amount === undefined ? [] : [{ rule: 0n, to: PAYEE, value: BigInt(amount), data: '0x' as const, gas: 1 }]

/** Asks to send coins. Without an amount, the row is invalid. */
export const requestFor = (id: string | undefined, amount?: number, round?: string): PaymentRequest =>
  requestOf({ key: keyOf(id), id, round, calls: callsOf(amount) }, [{ asset: zeroAddress, decimals: 0, limit: 0n, periodS: 0 }])

/** The module’s record of an id that was paid with this amount. Without one, the Safe has marked the id as done. */
export const recordFor = (amount?: number): KeyRecord => ({
  atS: 9,
  run: pad(amount === undefined ? '0x00' : '0x01', { size: 13 }),
  callsHash: hashCalls(callsOf(amount)),
})
