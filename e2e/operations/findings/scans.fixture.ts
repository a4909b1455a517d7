import type { AlertRecord } from '@/engine/adapters/prisma/store'
import { findingsOf } from '@/engine/protocol/health/findings/findings-of'
import { SECOND_SUBJECT } from '@/engine/protocol/health/findings/separate-faults'
import { advanceAlerts } from '@/engine/runtime/alerts/advance-alerts'
import { markAlertSent } from '@/engine/runtime/alerts/alert-state'
import { incidentsOf } from '@/engine/runtime/alerts/incidents-of'
import { type FaultFacts, factsAt, ID, MINUTE, START_MS } from './faults.fixture'

/** A fault with the minutes at which it begins, ends and is recognised. */
type Span = readonly [fault: FaultFacts, from: number, to: number, recognised?: number]

const timeOf = (minute: number) => START_MS + minute * MINUTE

/** Scans a deployment at each of `minutes`, and returns the messages that its owner gets. */
export function scan(spans: readonly Span[], minutes: readonly number[], before: readonly AlertRecord[] = []) {
  const sent: (AlertRecord & { minute: number })[] = []
  let stored = before
  for (const minute of minutes) {
    const nowMs = timeOf(minute)
    const changes = spans.flatMap(([fault, from, to, seen = from]) => (minute >= seen && minute < to ? fault(timeOf(from), nowMs) : []))
    const open = stored.flatMap(({ state, subject }) => (state === 'new' || state === 'told' ? subject : []))
    const [first, second] = ['', SECOND_SUBJECT].map((one) => stored.find(({ subject }) => subject === one && open.includes(subject)))
    const facts = factsAt(nowMs, [...changes, { details: { firstFaultSinceMs: first?.sinceMs, secondFaultSinceMs: second?.sinceMs } }])
    const advanced = advanceAlerts(stored, incidentsOf(ID, findingsOf(facts, nowMs), open, nowMs), nowMs)
    sent.push(...advanced.flatMap(({ alert, isDue }) => (isDue ? { ...alert, minute } : [])))
    stored = advanced.map(({ alert, isDue }) => (isDue ? markAlertSent(alert, nowMs) : alert))
  }
  return { alerts: sent.filter(({ state }) => state === 'new'), recoveries: sent.filter(({ state }) => state === 'over'), stored }
}
