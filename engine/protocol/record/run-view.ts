import type { RunEvent } from './events'
import { foldFailedDeliveries } from './failed-deliveries'
import { foldMembers } from './fold-members'
import { foldOmittedSlots, foldSettlements, foldSkippedReports } from './fold-settlements'
import { foldStages, type StageEnds, stageEnds } from './fold-stages'
import { type EffectView, type RunView, type SettlementView, STAGES, type StatusView } from './run-facts'

/**
 * Folds a run’s events into the view that its page shows. Events may arrive in any order, in batches and more than once: folding batch by
 * batch gives the same view as folding all at once. Missing events are listed, and the view shows what is known without them.
 */
export function foldRun(more: readonly RunEvent[], before?: RunView): RunView {
  const events = mergeEvents(before?.events ?? [], more)
  const settlements = foldSettlements(events)
  const failedDeliveries = foldFailedDeliveries(events)
  // A report that lost the race to another transaction leaves nothing for the stages to wait for.
  const overtaken = foldSkippedReports(events).flatMap(({ slot, isAnswered, isRelayed }) => (isAnswered || isRelayed ? [slot] : []))
  overtaken.push(...foldOmittedSlots(events))
  const isNeeded = ({ slot }: { slot: number }) => !overtaken.includes(slot)
  const needed = settlements.filter(isNeeded)
  const ends = stageEnds(events, needed, failedDeliveries.some(isNeeded), overtaken)
  const status = statusOf(events, needed, ends)
  const due = events.find((event) => event.type === 'run.due')
  const committee = events.find((event) => event.type === 'committee.ready')
  const agreement = events.find((event) => event.type === 'agreement.reached')
  const refusal = events.find((event) => event.type === 'agreement.refused')
  return {
    runId: events[0]?.runId,
    status,
    stages: foldStages(ends, due?.data.dueAtMs ?? events[0]?.at, status),
    due: due && { ...due.data, atMs: due.at },
    committee: committee && readCommittee(committee),
    members: foldMembers(events),
    agreement: agreement && { ...agreement.data, atMs: agreement.at },
    refusal: refusal && { ...refusal.data, atMs: refusal.at },
    settlements,
    failedDeliveries,
    effects: foldEffects(events),
    events,
    lastSeq: events.at(-1)?.seq ?? 0,
    missing: missingSeqs(events),
  }
}

/** The view of a run of which nothing is known yet. */
export const emptyRunView: RunView = foldRun([])

/** Merges events in sequence order. Of two with the same number, the one that arrived first is kept. */
function mergeEvents(known: readonly RunEvent[], more: readonly RunEvent[]): RunEvent[] {
  const bySeq = new Map(known.map((event) => [event.seq, event]))
  for (const event of more) if (!bySeq.has(event.seq)) bySeq.set(event.seq, event)
  return [...bySeq.values()].sort((a, b) => a.seq - b.seq)
}

function missingSeqs(events: readonly RunEvent[]): number[] {
  const seen = new Set(events.map(({ seq }) => seq))
  const last = events.at(-1)?.seq ?? 0
  return Array.from({ length: last }, (_, index) => index + 1).filter((seq) => !seen.has(seq))
}

/** The latest state of each effect that has been attempted or sent again. */
function foldEffects(events: readonly RunEvent[]): EffectView[] {
  const byNode = new Map<string, EffectView>()
  const set = (state: EffectView['state'], { node, worker }: { node: string; worker?: string | undefined }, line: string, atMs: number) =>
    byNode.set(node, { node, state, worker, line, atMs })
  for (const { type, data, at } of events) {
    if (type === 'effect.done') set('done', data, data.line ?? '', at)
    else if (type === 'effect.failed') set('failed', data, data.message, at)
    else if (type === 'effect.retrying') set('retrying', data, data.message, at)
    else if (type === 'effect.resent') set('retrying', data, '', at)
    else if (type === 'write.decided') byNode.delete(data.node)
  }
  return [...byNode.values()]
}

function readCommittee({ data, at }: Extract<RunEvent, { type: 'committee.ready' }>) {
  const { epoch, setVersion, n, f, q, rosterSize, deadlineMs } = data
  return { epoch, setVersion, n, f, q, rosterSize, deadlineMs, atMs: at }
}

function statusOf(events: readonly RunEvent[], settlements: readonly SettlementView[], ends: StageEnds): StatusView {
  const ended = events.findLast((event) => event.type === 'run.ended' || event.type === 'run.reopened')
  if (ended?.type !== 'run.ended')
    return events.length === 0 ? { kind: 'unknown' } : { kind: 'running', stage: STAGES.find((id) => ends[id] === undefined) ?? 'final' }
  const { end, reason, code, remedy } = ended.data
  const endedMs = ended.at
  switch (end) {
    case 'settled':
    case 'partly_settled': {
      const [first, ...rest] = settlements
      if (first) return { kind: 'ended', end, reason, endedMs, settlements: [first, ...rest], code, remedy }
      const hasOnlyEffects = end === 'settled' || code === 'agreement_shortfall'
      const isSkipped = foldSkippedReports(events).length + foldOmittedSlots(events).length > 0
      return isSkipped || code === 'effect_failed' || (hasOnlyEffects && events.some(({ type }) => type === 'effect.done'))
        ? { kind: 'ended', end, reason, endedMs, settlements: [], code, remedy }
        : { kind: 'gapped', end, reason }
    }
    case 'skipped':
      return { kind: 'ended', end, reason, endedMs }
    default:
      return { kind: 'ended', end, reason, endedMs, code, remedy }
  }
}
