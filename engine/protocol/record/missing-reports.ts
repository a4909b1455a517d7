import type { RunEvent } from './events'
import { canResend, foldFailedDeliveries } from './failed-deliveries'
import { foldOmittedSlots, foldSettlements, foldSkippedReports } from './fold-settlements'

/** Reports that a committee signed and that were not delivered when their run ended: they reverted, or reached no chain. */
export interface MissingReports {
  slots: number[]
  /** Until when their chains would accept them, Unix ms. */
  untilMs: number
}

/**
 * Returns the undelivered reports of an ended run that can be sent again, or null if the run is active or has none. `validityMs` is from
 * its terms.
 */
export function missingReports(events: readonly RunEvent[], validityMs: number): MissingReports | null {
  const last = events.findLast(({ type }) => type === 'run.ended' || type === 'run.reopened')
  const agreed = events.find((event) => event.type === 'agreement.reached')
  if (last?.type !== 'run.ended' || !agreed) return null
  const failures = foldFailedDeliveries(events)
  if (last.data.code !== 'settlement_expired' && failures.length === 0) return null
  const delivered = new Set(
    foldSettlements(events).flatMap((one) => (one.state === 'final' && one.inclusion?.delivered !== false ? [one.slot] : [])),
  )
  for (const { slot } of foldSkippedReports(events)) delivered.add(slot)
  for (const slot of foldOmittedSlots(events)) delivered.add(slot)
  // The outcome is signed too, under a slot below 0.
  const signed = events.flatMap((event) => (event.type === 'attestation.received' && event.data.slot >= 0 ? [event.data.slot] : []))
  const lost = new Set(failures.flatMap((failure) => (canResend(failure) ? [] : failure.slot)))
  const slots = [...new Set(signed)].filter((slot) => !delivered.has(slot) && !lost.has(slot)).sort((a, b) => a - b)
  return slots.length === 0 ? null : { slots, untilMs: agreed.data.nowMs + validityMs }
}
