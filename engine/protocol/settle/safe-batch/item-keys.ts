// The keys of a Safe job’s open items. A key lists the work that its item stands for, so a later run replaces the item only if it has
// taken over all of that work. A job that fails every minute then has one item, and an id that has left the list keeps its own.

import { concatHex, type Hex, isHash, keccak256 } from 'viem'
import type { SafePayload } from '../../../../bricks/kit/safe/payload'
import { hashOf } from '../../observe/witness'
import { hashCalls, isKeyed } from './batch'

/** The start of all these keys. */
export const SAFE_ITEM_PREFIX = 'safe/'

/** Names a job’s write. All jobs share a receiver, and a job outlives its brick. */
export const jobKeyOf = ({ chain, safe, job }: { chain: string; safe: Hex; job: Hex }): string =>
  `${SAFE_ITEM_PREFIX}${chain}/${safe}/${job}`

/** Names a payday’s work by the job and the ids of each payment, or returns null if one has no `keys`. Equal work shares an open item. */
export function paydayWorkOf(payments: readonly { account: Parameters<typeof jobKeyOf>[0]; keys: Hex[] | undefined }[]): Hex | null {
  const ids = payments.map(({ account, keys }) => keys && [jobKeyOf(account), keys])
  return ids.includes(undefined) ? null : hashOf('phat.payday/1', ids)
}

/** A batch at the end of its run. */
interface EndedBatch {
  chain: string
  batch: SafePayload
  /** The indices of the items that may not be paid as listed. Undefined if the chain could not be read. */
  open: readonly number[] | undefined
  /** Whether the run has an input of its own. Its item is then only replaced by a run with the same calls. */
  isUnique: boolean
  /** Whether the workflow does not count the batch as made, and so makes it again while it is due. */
  isRepeated: boolean
}

/** Ten bytes for each of 50 items fit in the index of open items. */
const tokenOf = (hash: Hex): string => hash.slice(2, 22)
const MAX_TOKENS = 50

/** Stands for the ids that a key cannot list. No run can show that it has paid those. */
const UNLISTED = '?'

const coveredKeys = (openKeys: readonly string[], start: string, covered: ReadonlySet<string>): string[] =>
  openKeys.filter(
    (key) =>
      key.startsWith(start) &&
      key
        .slice(start.length)
        .split(',')
        .every((token) => covered.has(token)),
  )

const tokensOf = ({ key, calls }: SafePayload['items'][number]) => ({
  id: tokenOf(key),
  work: tokenOf(keccak256(concatHex([key, hashCalls(calls)]))),
})

/** Returns those of `openKeys` that stand for a report whose unpaid items are all among `items`. */
export function coveredBatchKeys(jobKey: string, items: SafePayload['items'], openKeys: readonly string[]): string[] {
  const start = `${jobKey}/items/`
  if (!openKeys.some((key) => key.startsWith(start))) return []
  return coveredKeys(openKeys, start, new Set(['', ...items.map(tokensOf).flatMap(({ id, work }) => [id, work])]))
}

/** Returns the key of the item for one row of a pay list. A payment of its id closes it if `variant` is absent or its calls’ hash. */
export const rowKeyOf = (jobKey: string, key: Hex, variant?: string): string => `${jobKey}/row/${key}${variant ? `/${variant}` : ''}`

/** Reads such a key. Returns undefined for any other. */
export function parseRowKey(itemKey: string): { key: Hex; variant: string | undefined } | undefined {
  const [key = '', variant] = itemKey.split('/row/')[1]?.split('/') ?? []
  return isHash(key) ? { key, variant } : undefined
}

/** Whether two open items may stand for one id, which can be paid only once. A report’s key does not always reveal its ids. */
export function mayShareId(itemKeys: readonly string[]): boolean {
  const ids = itemKeys.flatMap((key) => parseRowKey(key)?.key ?? [])
  return new Set(ids).size < ids.length || (itemKeys.length > 1 && itemKeys.some((key) => key.includes('/items/')))
}

/**
 * Returns the key of the item for a list that could not be encoded, and those of such items in `openKeys` that a run with this list
 * replaces. `listed` has undefined for an item without a valid id. With `needsOwner`, only another failure replaces the item.
 */
export function faultKeysOf(jobKey: string, listed: readonly (Hex | undefined)[], hasItem: boolean, openKeys: readonly string[]) {
  const start = `${jobKey}/fault/`
  const tokens = [...new Set(listed.flatMap((key) => (key ? tokenOf(key) : [])))]
  const needsOwner = hasItem && (tokens.length > MAX_TOKENS || listed.includes(undefined))
  const unlisted = needsOwner ? [UNLISTED] : []
  return {
    key: start + [...tokens.slice(0, MAX_TOKENS), ...unlisted].join(','),
    supersedes: coveredKeys(openKeys, start, new Set(['', ...tokens, ...unlisted])),
    needsOwner,
  }
}

/**
 * Returns the key of a batch’s item, and those of `openKeys` that the batch replaces. Returns undefined for the unkeyed calls of a message
 * or event, which no other run has anything to do with.
 */
export function itemKeysOf({ chain, batch, open, isUnique, isRepeated }: EndedBatch, openKeys: readonly string[]) {
  const jobKey = jobKeyOf({ chain, safe: batch.safe, job: batch.job })
  const prefix = `${jobKey}/`
  if (isKeyed(batch)) {
    const own = batch.items.map(tokensOf).flatMap(({ id, work }, index) => (open && !open.includes(index) ? [] : isUnique ? work : id))
    const paidRows = batch.items.flatMap(({ key, calls }, index) =>
      open && !open.includes(index) ? [rowKeyOf(jobKey, key), rowKeyOf(jobKey, key, hashCalls(calls))] : [],
    )
    const supersedes = [...coveredBatchKeys(jobKey, batch.items, openKeys), ...openKeys.filter((key) => paidRows.includes(key))]
    return { key: `${prefix}items/${own.join(',')}`, supersedes }
  }
  if (isUnique) return undefined
  // A later payment does not make up for a missed one, so that item has no key, and nothing replaces it.
  const repeated = `${prefix}repeated`
  return { key: isRepeated ? repeated : undefined, supersedes: [repeated] }
}

/** Returns the key of the items that stand for a job’s payments with ids. Such an item is open while an unpaid payment points to it. */
export const paymentsItemKey = (jobKey: string): string => `${jobKey}/payments`
