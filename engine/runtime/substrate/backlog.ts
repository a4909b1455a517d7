import type { SettlementRecord } from '../../interfaces'
import { parseReceiver } from '../../protocol/polkadot/feed-value'

/** The validity that a run must have left to be sent while a later one waits. */
const MIN_VALIDITY_LEFT_MS = 30_000
/** A feed’s value that is older than this is not sent while a newer one waits. */
const MAX_REPLACED_AGE_MS = 60_000

/** Whether a settlement makes a call instead of writing a feed. */
export const isCall = ({ receiver }: SettlementRecord): boolean => parseReceiver(receiver).key === undefined

/**
 * Whether the oldest waiting run, to which `first` belongs, is dropped for a later one. When runs come faster than finality, feeds would
 * otherwise fall behind, and the oldest run would always be about to expire.
 */
export function givesWay(first: SettlementRecord, waiting: readonly SettlementRecord[], nowMs: number): boolean {
  const own = waiting.filter(({ run }) => run === first.run)
  const later = waiting.filter(({ run }) => run !== first.run)
  if (first.status !== 'signed' || later.length === 0) return false
  const [ageMs, leftMs] = [nowMs - Number(first.report.observedAt), first.validUntilMs - nowMs]
  if (leftMs < MIN_VALIDITY_LEFT_MS) return true
  if (own.some(isCall)) return false
  const isReplaced = own.every(({ receiver }) => later.some((other) => other.receiver === receiver))
  return leftMs < ageMs || (isReplaced && ageMs > MAX_REPLACED_AGE_MS)
}
