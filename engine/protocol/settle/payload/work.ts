import { decodeFunctionData, type Hex, keccak256, parseAbi, stringToHex } from 'viem'
import { batchOf, hashCalls } from '../safe-batch/batch'

const receiverAbi = parseAbi(['function onReport(bytes metadata, bytes report)'])

/** Returns the report of an `onReport` call without its metadata, or undefined for any other payload. */
export function reportOfPayload(data: Hex): Hex | undefined {
  try {
    return decodeFunctionData({ abi: receiverAbi, data }).args[1]
  } catch {
    // The payload belongs to another function.
    return undefined
  }
}

/** Hashes what a call does. It leaves out the run’s id and time, which a Safe’s batch and the metadata of `onReport` contain. */
export function workOf(call: { chain: string; receiver: string; payload: Hex }): Hex {
  const batch = batchOf(call)
  const content = batch
    ? [batch.safe, batch.job, ...batch.items.flatMap(({ key, calls }) => [key, hashCalls(calls)])]
    : [reportOfPayload(call.payload) ?? call.payload]
  return keccak256(stringToHex([call.chain, call.receiver, ...content].join().toLowerCase()))
}
