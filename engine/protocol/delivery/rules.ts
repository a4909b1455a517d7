/** The milestones of a write, in order. At `sent`, its transaction has a nonce. */
export const MILESTONES = ['start', 'signed', 'sent', 'mined', 'final'] as const
export type Milestone = (typeof MILESTONES)[number]

/** When a run that makes a write lets the next run start, and when it stores its state. */
export interface DeliveryRule {
  nextRunAfter: Milestone
  stateStoredAt: Milestone
}

/** The rules that a write can follow, by reason. The README beside this file says when each applies. */
export const DELIVERY_RULES = {
  independent: { nextRunAfter: 'start', stateStoredAt: 'signed' },
  feed: { nextRunAfter: 'signed', stateStoredAt: 'signed' },
  call_with_feed: { nextRunAfter: 'signed', stateStoredAt: 'signed' },
  recorded_call: { nextRunAfter: 'signed', stateStoredAt: 'signed' },
  queued: { nextRunAfter: 'sent', stateStoredAt: 'signed' },
  filtered_feed: { nextRunAfter: 'mined', stateStoredAt: 'mined' },
  substrate_feed: { nextRunAfter: 'mined', stateStoredAt: 'mined' },
  mined_call: { nextRunAfter: 'mined', stateStoredAt: 'mined' },
  substrate_call: { nextRunAfter: 'final', stateStoredAt: 'signed' },
  only_once: { nextRunAfter: 'final', stateStoredAt: 'final' },
  perform_once: { nextRunAfter: 'final', stateStoredAt: 'final' },
  reads_called_chain: { nextRunAfter: 'final', stateStoredAt: 'final' },
  stateful_call: { nextRunAfter: 'final', stateStoredAt: 'final' },
} as const satisfies Record<string, DeliveryRule>

export type DeliveryReason = keyof typeof DELIVERY_RULES

/** Whether a scheduled call counts as made once it is signed, so that no later run waits for it. */
export const isOutboxCall = (reason: DeliveryReason): boolean => reason === 'call_with_feed' || reason === 'recorded_call'

/** Returns the rule of a run that makes all of these writes. A run without a write stores its state when it ends. */
export function strictestRule(writes: readonly DeliveryRule[]): DeliveryRule {
  const latest = (key: keyof DeliveryRule) =>
    MILESTONES.findLast((milestone) => writes.some((write) => write[key] === milestone)) ?? 'final'
  return { nextRunAfter: latest('nextRunAfter'), stateStoredAt: latest('stateStoredAt') }
}
