import type { FaultData } from '../fault'

const GUARD_CODES = ['stale_value', 'stale_price', 'feed_stale', 'out_of_bounds', 'item_out_of_range', 'too_few_items']

/** Returns the remedy for the failure of one source among several. A guard’s own remedy offers to relax it, which would hide the loss. */
export const repairRemedyOf = ({ code, remedy }: Pick<FaultData, 'code' | 'remedy'>): string =>
  GUARD_CODES.includes(code) ? 'Repair or replace each source that failed.' : remedy
