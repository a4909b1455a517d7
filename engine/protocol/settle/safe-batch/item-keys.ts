// The keys of the stored open items of Safe jobs.

import type { Hex } from 'viem'
import { hashOf } from '../../observe/witness'

/** Names a job’s write. All jobs share a receiver, and a job outlives its brick. */
export const jobKeyOf = ({ chain, safe, job }: { chain: string; safe: Hex; job: Hex }): string => `safe/${chain}/${safe}/${job}`

/** The key of an item that stands for payments with ids. It is superseded once no unpaid payment points to it. */
export const PAYMENTS_ITEM_KEY = 'safe/payments'

/** Returns the key of the item for calls without an id that the workflow makes again while they are due. */
export const repeatedKeyOf = (jobKey: string): string => `${jobKey}/repeated`

/** Returns the key of the item for a run that could not encode its payments, and has no unpaid id. Any later run of the job replaces it. */
export const faultKeyOf = (jobKey: string): string => `${jobKey}/fault/`

/** Returns the key of the item for a payment without an id that could not be encoded. Only another such failure replaces it. */
export const missedKeyOf = (jobKey: string): string => `${jobKey}/fault/?`

/** Names a payday’s work by the job and the ids of each payment, or returns null if one has no `keys`. Equal work shares an open item. */
export function paydayWorkOf(payments: readonly { account: Parameters<typeof jobKeyOf>[0]; keys: Hex[] | undefined }[]): Hex | null {
  const ids = payments.map(({ account, keys }) => keys && [jobKeyOf(account), keys])
  return ids.includes(undefined) ? null : hashOf('phat.payday/1', ids)
}
