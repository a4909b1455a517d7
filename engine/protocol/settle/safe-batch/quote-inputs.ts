import { type Hex, isHex } from 'viem'
import { decodeSafePayload } from '../../../../bricks/kit/safe/payload'
import { hashCalls } from './batch'

/** An item of a batch, as the module would record it. */
export interface HashedItem {
  key: Hex
  callsHash: Hex
}

/** Returns the items of a payload, or undefined if it is not a batch. */
export const hashedItemsOf = (payload: string | undefined): HashedItem[] | undefined =>
  isHex(payload) ? decodeSafePayload(payload)?.items.map(({ key, calls }) => ({ key, callsHash: hashCalls(calls) })) : undefined

/** Returns what a quote needs of a dry run. A list’s earlier reports are hashed, because their payloads can exceed a request’s size. */
export function quoteInputsOf<Payload extends string>(slots: readonly { node: string; payload: Payload }[]) {
  const last = new Map(slots.map(({ node, payload }) => [node, payload] as const))
  const earlier = new Map<string, HashedItem[]>()
  for (const { node, payload } of slots) {
    const items = payload === last.get(node) ? undefined : hashedItemsOf(payload)
    if (items) earlier.set(node, [...(earlier.get(node) ?? []), ...items])
  }
  return { calls: Object.fromEntries(last), ...(earlier.size > 0 && { earlierItems: Object.fromEntries(earlier) }) }
}
