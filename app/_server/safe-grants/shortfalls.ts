import type { OpenItem } from '@/app/_schemas'
import { lowerHex } from '@/bricks/kit/safe/payload'
import { BEING_PAID, describeShortfall, readReleasedShortfall, type SafeShortfall, SHORT_OF_FUNDS } from '@/engine/server'
import { installation } from '../installation'

interface StoredItem {
  runId: string
  slot: number
  /** Null unless the item is a report’s. */
  chain: string | null
  cause: string | null
  remedy: string
}

interface ItemShortfall {
  shortfall: Omit<NonNullable<OpenItem['shortfall']>, 'mayRepeatWork' | 'chain'> & { chain: string }
  remedy: string
}

/** Returns the current shortfall and remedy of each of a deployment’s items, or undefined for one that does not wait for a Safe’s funds. */
export async function findShortfalls(id: string, items: readonly StoredItem[]): Promise<(ItemShortfall | undefined)[]> {
  const safes = items.some(({ cause }) => cause === SHORT_OF_FUNDS) ? await installation().shortfalls(lowerHex(id)) : []
  return items.map((item) => shortfallOfItem(item, safes))
}

/** Puts what an item’s Safe lacks now in front of the item’s stored advice. */
export function shortfallOfItem(item: StoredItem, safes: readonly SafeShortfall[]): ItemShortfall | undefined {
  for (const found of safes) {
    const waiting = found.items.find(({ runId, slot }) => runId === item.runId && slot === item.slot)
    if (!waiting) continue
    const { chain, safe, amount, state, balance } = found
    const { isPolled, isPaying, leaveOut } = waiting
    const now = isPaying ? { state: 'paying' as const } : { ...(state && { state }), ...(balance && { balance }) }
    const sentences = [isPaying ? BEING_PAID : describeShortfall(found, safe), item.remedy, leaveOut]
    return { shortfall: { amount, safe, chain, isPolled, ...now }, remedy: sentences.filter(Boolean).join(' ') }
  }
  const released = readReleasedShortfall(item.remedy)
  if (!released || item.chain === null) return undefined
  return { shortfall: { ...released, chain: item.chain, isPolled: false }, remedy: item.remedy }
}
