import type { OpenItem } from '@/app/_schemas'
import { lowerHex } from '@/bricks/kit/safe/payload'
import { BEING_PAID, describeShortfall, type SafeShortfall, SHORT_OF_FUNDS } from '@/engine/server'
import { callerOf } from '../access/caller'
import { deploymentOf, ownersOf, type RequestWithHeaders } from '../access/roles'
import { installation } from '../installation'

interface StoredItem {
  runId: string
  slot: number
  cause: string | null
  remedy: string
}

interface ItemShortfall {
  shortfall: Omit<NonNullable<OpenItem['shortfall']>, 'mayRepeatWork' | 'chain'> & { chain: string }
  remedy: string
}

/** Returns the current shortfall and remedy of each of a deployment’s items, or undefined for one that does not wait for a Safe’s funds. */
export async function findShortfalls(
  id: string,
  items: readonly StoredItem[],
  request: RequestWithHeaders,
): Promise<(ItemShortfall | undefined)[]> {
  const waitsForFunds = items.some(({ cause }) => cause === SHORT_OF_FUNDS)
  const safes = waitsForFunds ? await installation().shortfalls(lowerHex(id), { revealsOthers: await isOwnerOrAdmin(request, id) }) : []
  return items.map((item) => shortfallOfItem(item, safes))
}

/** A shortfall may name the amounts of the owner’s other deployments, which only the owner and admins may see. */
export async function isOwnerOrAdmin(request: RequestWithHeaders, id: string): Promise<boolean> {
  if ((await callerOf(request)).role === 'admin') return true
  const [deployment, owners] = await Promise.all([deploymentOf(`deployment:${id}`), ownersOf(request)])
  return deployment !== null && owners.includes(deployment.ownerKey)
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
  return undefined
}
