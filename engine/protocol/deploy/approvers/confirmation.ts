import type { Approvers } from '../act'
import { addressOf, type OwnerKey } from '../owner-key'

/** The id in the link with which an approver confirms a key. Its prefix tells it from a proposal’s id. */
export const CONFIRMATION_ID = /^key-[0-9a-f]{32}$/

/**
 * Returns the text that an approver signs once, to show that the key can sign. Like an approval, it has more than 256 bytes, so a hardware
 * wallet signs both in the same way. No other signed text has its first line. `id` must match `CONFIRMATION_ID`.
 */
export const confirmationMessage = (key: OwnerKey, id: string): string =>
  [
    'I confirm that I can sign with this key as an approver in Phat Bricks.',
    `Key: ${addressOf(key)}`,
    `Request: ${id}`,
    'This signature only tests the key. It approves no action, signs in to no account, and moves no funds.',
  ].join('\n')

/**
 * Returns the keys that must confirm before `next` replaces `running`: all new ones, and the others too if the threshold needs any of them.
 * Unchanged approvers never hold up a version.
 */
export function awaitedApprovers(next: Approvers | undefined, running: Approvers | undefined, confirmed: readonly OwnerKey[]): OwnerKey[] {
  if (!next || (next.threshold === running?.threshold && next.keys.join() === running.keys.join())) return []
  const unconfirmed = next.keys.filter((key) => !confirmed.includes(key))
  const kept = unconfirmed.filter((key) => running?.keys.includes(key))
  return next.keys.length - kept.length < next.threshold ? unconfirmed : unconfirmed.filter((key) => !kept.includes(key))
}
