import type { RunEvent, RunEventData } from './events'

/** A report whose receiver reverted, in a simulation or in a mined transaction. */
export type FailedDelivery = RunEventData<'settlement.failed'>

/** The failures of a call whose slot another transaction has used, for work that may not be this run’s. */
export const SLOT_TAKEN_CODES: readonly string[] = ['call_differs', 'call_unverified', 'run_id_reused']

/** Whether another call has used a failed call’s slot. Members then insist on the run’s state, so only the owner can still have the call made. */
export const isSlotTaken = (failure: { code?: string | undefined } | undefined): boolean => SLOT_TAKEN_CODES.includes(failure?.code ?? '')

/**
 * The failures after which the same report can never be delivered: moving a feed takes longer than any report is valid, a group refuses
 * what was observed before it was unfrozen, an anchor rejects an expired signer set (`set_expired`, `original_runs`), a report’s content is
 * signed, and a Substrate chain executes each run once and in order.
 */
const PERMANENT_FAILURES = new Set([
  'attestation_shortfall',
  ...SLOT_TAKEN_CODES,
  'call_repeats',
  'report_changed',
  ...['feed_moved', 'group_frozen', 'set_expired', 'original_runs'],
  ...['call_refused', 'feed_unsupported', 'call_not_repeated', 'proxy_call_failed', 'delivery_overtaken'],
])

/** Whether sending a failed delivery’s report again could succeed. */
export const canResend = ({ code }: Pick<FailedDelivery, 'code'>): boolean => !PERMANENT_FAILURES.has(code)

/** Returns the deliveries that have failed and are not being tried again, ascending by slot. */
export function foldFailedDeliveries(events: readonly RunEvent[]): FailedDelivery[] {
  const failed = new Map<number, FailedDelivery>()
  const targets = new Map<number, Pick<FailedDelivery, 'chain' | 'receiver'>>()
  for (const { type, data } of events) {
    if (type === 'settlement.signed') targets.set(data.slot, { chain: data.chain, receiver: data.receiver })
    if (type === 'settlement.signed' || type === 'settlement.reorged') failed.delete(data.slot)
    if (type === 'settlement.skipped' && data.isRelayed) failed.delete(data.slot)
    if (type === 'settlement.reviewed' && data.status === 'not_due') failed.delete(data.slot)
    if (type === 'run.reopened') for (const slot of data.slots) failed.delete(slot)
    if (type === 'settlement.failed') failed.set(data.slot, data)
    if (type === 'settlement.included' && !data.delivered) failed.set(data.slot, unexplained(data.slot, targets.get(data.slot)))
  }
  return [...failed.values()].sort((a, b) => a.slot - b.slot)
}

/** The failure of a mined delivery that has no `settlement.failed` event, because an earlier release recorded it. */
const unexplained = (slot: number, { chain, receiver } = { chain: '', receiver: '' }): FailedDelivery => ({
  slot,
  chain,
  receiver,
  sent: true,
  code: 'delivery_kept',
  message: `The call to ${receiver || 'the receiver'} reverted, and its reason was not recorded.`,
  remedy: 'Check that the contract accepts this call from the deployment’s forwarder.',
})
