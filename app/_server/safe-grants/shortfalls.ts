import { shortfallOfItem } from '@/engine/server'

/** Returns the shortfall and remedy of each of a deployment’s items, or undefined for one that does not wait for a Safe’s funds. */
export async function findShortfalls(items: readonly { chain: string | null; remedy: string }[]) {
  return items.map((item) => {
    const shortfall = shortfallOfItem(item)
    return shortfall && { shortfall, remedy: item.remedy }
  })
}
