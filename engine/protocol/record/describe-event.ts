import { isOperator } from '../committee/committee'
import type { RunEvent } from './events'
import { isSlotTaken } from './failed-deliveries'

/** An event for display: what happened, a related figure or id, and whether it went well. */
export interface EventDescription {
  text: string
  detail: string
  tone: 'neutral' | 'ok' | 'warn' | 'bad'
}

const description = (text: string, detail = '', tone: EventDescription['tone'] = 'neutral'): EventDescription => ({ text, detail, tone })
const count = (value: number): string => value.toLocaleString('en-US')
const slotOf = (slot: number): string => (slot < 0 ? 'outcome' : `slot ${slot}`)

/** Describes an event for display. `nameOf` maps a worker’s address to its display name. */
export function describeEvent(event: RunEvent, nameOf: (worker: string) => string): EventDescription {
  switch (event.type) {
    case 'run.due':
      return description('Run due', triggerName(event.data.triggerKey))
    case 'committee.ready':
      if (event.data.members.some(isOperator)) return description('Operators asked', `${event.data.q} of ${event.data.n} needed`)
      return description('Committee drawn', `${event.data.n} of ${count(event.data.rosterSize)}`)
    case 'observation.received': {
      const faults = Object.keys(event.data.faults ?? {}).length
      return description(
        `Observation from ${nameOf(event.data.worker)}`,
        faults > 0 ? `${faults} failed` : '',
        faults > 0 ? 'warn' : 'neutral',
      )
    }
    case 'observation.rejected':
      return description(`${nameOf(event.data.worker)} left out`, event.data.reason, 'bad')
    case 'agreement.reached':
      return description(
        event.data.unverified ? 'One worker’s value taken' : 'Agreement reached',
        `${inliersOf(event.data)} of ${event.data.members.length}`,
        'ok',
      )
    case 'agreement.refused':
      return description('No agreement', `${event.data.got} of ${event.data.need} needed`, 'bad')
    case 'attestation.received':
      return description(`Attestation from ${nameOf(event.data.worker)}`, slotOf(event.data.slot))
    case 'settlement.signed':
      return description('Transaction signed and stored', `nonce ${count(event.data.nonce)}`)
    case 'settlement.broadcast':
      return description('Broadcast', slotOf(event.data.slot))
    case 'settlement.included':
      if (event.data.unwritten) return description('Included, not every feed written', count(event.data.block), 'warn')
      return event.data.delivered
        ? description('Included in a block', count(event.data.block), 'ok')
        : description('Included, delivery failed', count(event.data.block), 'bad')
    case 'settlement.failed':
      if (isSlotTaken(event.data)) return description('Run id already used', slotOf(event.data.slot), 'bad')
      return description(
        event.data.sent ? 'Delivery reverted' : event.data.revert ? 'Not sent, would revert' : 'Not sent',
        event.data.revert?.reason ?? slotOf(event.data.slot),
        'bad',
      )
    case 'settlement.skipped':
      if (event.data.isRelayed) return description('Delivered by another transaction', slotOf(event.data.slot), 'ok')
      return description(event.data.isAnswered ? 'Already answered' : 'Not sent, written before the restore', slotOf(event.data.slot), 'ok')
    case 'settlement.reviewed': {
      const { status, paid, skipped, open, mismatch } = event.data
      if (status === 'deferred') return description(NOTHING_TO_PAY, 'Waiting until that is final')
      if (status === 'due') return description('Items checked', `${count(open.length)} not paid in a final block`, 'warn')
      const title = status === 'not_due' ? NOTHING_TO_PAY : 'Items checked'
      return description(
        title,
        mismatch?.message ?? `${count(paid.length)} paid, ${count(skipped.length)} already paid or marked as done`,
        mismatch ? 'bad' : 'ok',
      )
    }
    case 'settlement.reorged':
      return description('Block removed by a reorg', count(event.data.block), 'warn')
    case 'settlement.final':
      return description('Final', count(event.data.block), 'ok')
    case 'write.decided':
      return description(RESULT_LABELS[event.data.result.kind], event.data.node, event.data.result.kind === 'failed' ? 'bad' : 'ok')
    case 'effect.done':
      return description('Sent', event.data.line ?? event.data.node, 'ok')
    case 'effect.retrying':
      return description('Sending will be retried', event.data.message, 'warn')
    case 'effect.resent':
      return description('Sending again', event.data.node)
    case 'effect.failed':
      return description('Sending given up', event.data.message, 'bad')
    case 'run.reopened':
      if (event.data.slots.length === 0)
        return description('Run reopened', event.data.isAutomatic ? 'to record a delivery' : 'to send a message')
      return description(event.data.isAutomatic ? 'Reports retried' : 'Reports sent again', event.data.slots.map(slotOf).join(', '))
    case 'run.ended':
      return description(END_LABELS[event.data.end], event.data.code ?? '', END_TONES[event.data.end])
  }
}

/** The Safe’s module does not tell an id that was paid from one that its owner marked as done. */
const NOTHING_TO_PAY = 'Not sent, already paid or marked as done'

const RESULT_LABELS = { delivered: 'Result: delivered', failed: 'Result: failed', nothing_due: 'Result: nothing was due' } as const

const END_LABELS = {
  settled: 'Run settled',
  partly_settled: 'Run partly settled',
  skipped: 'Run skipped',
  refused: 'Run refused',
  failed: 'Run failed',
  cancelled: 'Run cancelled',
} as const

const END_TONES = {
  settled: 'ok',
  partly_settled: 'warn',
  skipped: 'neutral',
  refused: 'bad',
  failed: 'bad',
  cancelled: 'neutral',
} as const

/** The kind of trigger, which its key begins with. */
const triggerName = (key: string): string => key.split(/[:/]/)[0] ?? key

function inliersOf({ members, judgements }: Extract<RunEvent, { type: 'agreement.reached' }>['data']): number {
  const outliers = new Set(Object.values(judgements).flatMap((list) => list.filter(({ inlier }) => !inlier).map(({ worker }) => worker)))
  return members.filter((worker) => !outliers.has(worker)).length
}
