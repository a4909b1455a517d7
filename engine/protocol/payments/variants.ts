// The variants of an id’s unpaid requests. The open items of 0.5.0 were migrated with these names, so they cannot change.

import type { Hex } from 'viem'
import { hashCalls } from '../settle/safe-batch/batch'
import type { Payment } from './payment'

/** A polled row whose id was paid with other calls. It is one row, however often its calls change. */
export const CHANGED = 'changed'

const NO_CALLS = hashCalls([])

/** Names a request by its calls. */
export const contentOf = ({ callsHash }: Pick<Payment, 'callsHash'>): Hex => callsHash ?? NO_CALLS

/** New work whose id comes from the workflow’s state and was used before. The earlier payment, or mark, does not settle it. */
export const reusedVariantOf = (request: Pick<Payment, 'callsHash'>): string => `${contentOf(request)}-reused`

/** Returns the variant of an unpaid request with an id. `used` has the hash of the calls that the id was paid with, if it is used. */
export function variantOf(request: Pick<Payment, 'callsHash' | 'isPolled'>, used: Pick<Payment, 'callsHash'> | undefined): string {
  if (request.isPolled) return used ? CHANGED : ''
  const content = contentOf(request)
  if (used?.callsHash === content) return reusedVariantOf(request)
  // Another message may use this id for other calls. An invalid row has none, so any payment of its id settles it.
  return used || request.callsHash !== null ? content : ''
}
