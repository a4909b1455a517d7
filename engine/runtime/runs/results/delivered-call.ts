// The anchor’s status and events name a run and a slot, but no payload. Only the calldata of the delivering transaction shows what was called.

import { decodeFunctionData, getAbiItem, type Hex, keccak256, toFunctionSelector } from 'viem'
import { Fault } from '../../../../bricks/kit'
import { anchorAbi } from '../../../contracts/abi.gen'
import type { Chain } from '../../../interfaces'
import { isPrunedHistoryError } from '../../../protocol/chain-watch/pruned-history'
import type { DeliveryEvent } from '../../../protocol/settle/delivery-event'

const abi = [getAbiItem({ abi: anchorAbi, name: 'settle' }), getAbiItem({ abi: anchorAbi, name: 'redeliver' })] as const
const SELECTORS = new RegExp(abi.map((item) => toFunctionSelector(item).slice(2)).join('|'), 'g')
/** Calldata with more anchor calls than this is not decoded, because each one is read to the end of the calldata. */
const MAX_EMBEDDED_CALLS = 256

type Delivery = Omit<DeliveryEvent, 'delivered'>
/** A redelivery does not name its report’s bundle. */
type AnchorCall = Delivery & { payload: Hex; validUntil: bigint; bundle?: Hex }
type LoggedDelivery = Delivery & { anchor: Hex; hash: Hex }

/**
 * Reads the call that the transaction `hash` has delivered, and whether that transaction called the anchor itself. Only then does its calldata
 * prove the payload. Returns null if the node lacks the transaction, or its calldata does not show the call.
 * @throws {Fault} `chain_unreachable`.
 */
export async function readDeliveryCalldata(chain: Pick<Chain, 'transaction'>, event: LoggedDelivery) {
  const transaction = await chain.transaction(event.hash).catch((error: unknown) => {
    if (isPrunedHistoryError(Fault.from(error))) return null
    throw error
  })
  if (!transaction) return null
  const data = transaction.data.toLowerCase()
  const isDirect = transaction.to?.toLowerCase() === event.anchor
  // A batching contract carries the anchor’s calldata inside its own. If it has two payloads for one slot, either may have been delivered.
  const starts = isDirect ? [2] : [...data.matchAll(SELECTORS)].map(({ index }) => index)
  if (starts.length > MAX_EMBEDDED_CALLS) return null
  const [first, ...others] = starts.flatMap((start) => callOf(`0x${data.slice(start)}`, event) ?? [])
  return first && others.every(({ payload }) => payload === first.payload) ? { ...first, isDirect } : null
}

function callOf(data: Hex, expected: Delivery): AnchorCall | undefined {
  const call = decodeAnchorCall(data)
  const isSame =
    call?.deployment === expected.deployment &&
    call.run === expected.run &&
    call.slot === expected.slot &&
    call.receiver.toLowerCase() === expected.receiver
  return isSame ? call : undefined
}

function decodeAnchorCall(data: Hex): AnchorCall | undefined {
  try {
    const { functionName, args } = decodeFunctionData({ abi, data })
    if (functionName === 'redeliver')
      return { deployment: args[0], run: args[1], slot: args[2], receiver: args[3], validUntil: args[5], payload: args[6] }
    const [report, payload] = args
    return keccak256(payload) === report.payloadHash ? { ...report, payload } : undefined
  } catch {
    // A selector’s four bytes can also occur in other data.
    return undefined
  }
}
