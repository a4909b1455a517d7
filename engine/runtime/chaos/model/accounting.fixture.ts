// The rule: each accepted message ends as done once, as superseded by a newer one, as a duplicate of one that is accounted for, or as an
// open item that its owner sees. These checks use the chain, the gateway’s replies and the owner’s list, and never the table of runs.
//
// These are the only limits:
// 1. Dedupe passes an order again after it has lost its state, but only a copy that was signed again and started after the loss. The state is
//    lost in an upgrade that the owner confirms. Simulated workers also lose, in a restore, the orders that were first accepted after the backup.
// 2. A message that was accepted after a backup is lost by its restore, unless the sender sends it again. The gateway has then
//    forgotten its id, so a feed takes a copy that was signed again as a new message, with the time of that signature.
// 3. A first-generation feed stamps `updatedAt` with the time of its block, so only `startedAt` shows the age of a message.

import type { Hex } from 'viem'
import type { ModelChain } from './chain.fixture'
import type { ListedItem } from './database.fixture'
import { type Acceptance, count, coversReceiver, offersRetry, originalRun, type Tally, type WebhookSubject } from './ledger.fixture'

/** A feed may date a message this long after it was signed. */
const MAX_FRESHER_MS = 4_000

/** Returns how often an order may be paid at one receiver: once, and once more for each loss of state that a new copy of it followed. */
function allowedPayments({ stateLosses, workflow }: WebhookSubject, id: number, copies: readonly Acceptance[]): number {
  // The chain remembers the ids that a Safe has paid.
  if (workflow.safe) return 1
  const losses = stateLosses.filter(
    ({ orders, atMs, waiting }) => orders.has(id) && copies.some((one) => !one.repeated && (one.acceptedMs > atMs || waiting.has(one.run))),
  )
  return Math.min(1 + losses.length, new Set(copies.map(({ signedMs }) => signedMs)).size)
}

/** Returns the items that tell the owner of these messages at a receiver. */
const itemsAbout = (subject: WebhookSubject, items: readonly ListedItem[], messages: readonly Acceptance[], receiver: Hex) =>
  items.filter((item) => coversReceiver(subject, item, receiver) && messages.some(({ run }) => run === originalRun(subject, item)))

/** Explains why an order is not paid at a receiver, or returns undefined if nothing does. */
function explainUnpaid(subject: WebhookSubject, open: readonly ListedItem[], copies: readonly Acceptance[], receiver: Hex) {
  if (itemsAbout(subject, open, copies, receiver).length > 0) return 'open'
  if (itemsAbout(subject, subject.dismissed, copies, receiver).length > 0) return 'dismissed'
  if (copies.every(({ isLost }) => isLost)) return 'lost in a restore, and not sent again'
  // The nodes’ Dedupe remembers an order that the restore has lost, and filters its copy. One item stands for all such orders.
  const isAboutRestore = (item: ListedItem) => !subject.accepted.some(({ run }) => run === originalRun(subject, item))
  const isFilteredByNodes =
    subject.committee.committee && subject.workflow.dedupe && copies.some(({ isLost, repeated }) => isLost && !repeated)
  return isFilteredByNodes && [...open, ...subject.dismissed].some(isAboutRestore) ? 'open, in the item of a restore' : undefined
}

/** Returns what breaks the rule at one payroll, which has paid `paid` in that order. */
function checkPayroll(
  subject: WebhookSubject,
  open: readonly ListedItem[],
  receiver: Hex,
  paid: readonly number[],
  tally: Tally,
): string[] {
  const faults: string[] = []
  const orders = [...new Set(subject.accepted.map(({ id }) => id))]
  const inTurn: number[] = []
  for (const id of paid.filter((one) => !orders.includes(one))) faults.push(`Order ${id} was paid, and never accepted.`)
  for (const id of orders) {
    const copies = subject.accepted.filter((one) => one.id === id)
    const times = paid.filter((one) => one === id).length
    const allowed = allowedPayments(subject, id, copies)
    const listed = itemsAbout(subject, open, copies, receiver)
    const fate =
      times === 0 ? explainUnpaid(subject, open, copies, receiver) : times === 1 ? 'paid once' : 'paid again after a loss of state'
    if (times > allowed) faults.push(`Order ${id} was paid ${times} times.`)
    else if (fate) count(tally, `orders ${fate}`)
    else faults.push(`Order ${id} was accepted, and is neither paid nor an open item.`)
    if (times >= allowed && listed.some((item) => offersRetry(subject, item)))
      faults.push(`Order ${id} was paid, and is offered for a retry.`)
    if (times === 1 && itemsAbout(subject, [...subject.retries.values()], copies, receiver).length > 0)
      count(tally, 'orders paid after a retry')
    if (times === 1 && new Set(copies.map(({ run }) => run)).size > 1) count(tally, 'orders whose copy Dedupe filtered')
    if (times === 1 && allowed === 1 && !subject.interrupted.has(id) && !copies.some(({ run }) => subject.listedRuns.has(run)))
      inTurn.push(id)
  }
  // A call loses its place if it fails or if an outsider submits a later one.
  const paidInTurn = paid.filter((id) => inTurn.includes(id))
  if (subject.isDisturbed) return faults
  count(tally, 'orders checked for their place', inTurn.length)
  return `${paidInTurn}` === `${inTurn}` ? faults : [...faults, `The orders ${inTurn} were paid as ${paidInTurn}.`]
}

type Round = Awaited<ReturnType<ModelChain['rounds']>>[number]

/** Returns what breaks the rule at a feed. A message is newer than another if it was signed later. */
function checkFeed(subject: WebhookSubject, open: readonly ListedItem[], feed: Hex, rounds: readonly Round[], tally: Tally): string[] {
  const faults: string[] = []
  const messages = subject.accepted.filter(({ repeated }) => !repeated).toSorted((a, b) => a.signedMs - b.signedMs)
  const written: Acceptance[] = []
  for (const { id, startedMs, updatedMs } of rounds) {
    const heldMs = written.at(-1)?.signedMs ?? 0
    // A restore can make the gateway accept one id twice.
    const newer = messages.filter((one) => one.id === id && one.signedMs > heldMs)
    const shownMs = subject.committee.chains ? updatedMs : startedMs
    const message = newer.find(({ signedMs }) => shownMs <= signedMs + MAX_FRESHER_MS)
    if (message) written.push(message)
    else if (newer[0]) faults.push(`The feed shows message ${id} as ${shownMs - newer[0].signedMs} ms newer than it is.`)
    else faults.push(`The feed stepped back to message ${id}, or wrote it again, in the rounds ${rounds.map((one) => one.id)}.`)
  }
  const heldMs = written.at(-1)?.signedMs ?? 0
  for (const message of messages) {
    const notOlder = messages.filter((one) => one.signedMs >= message.signedMs)
    const isListed = itemsAbout(subject, [...open, ...subject.dismissed], notOlder, feed).length > 0
    // A copy with the same id has the same run, and is a duplicate if the feed has taken or passed the first.
    const isPassed = messages.some(({ run, signedMs }) => run === message.run && signedMs <= heldMs)
    const fate = written.includes(message) ? 'written' : isPassed ? 'superseded' : isListed ? 'open' : message.isLost && 'lost'
    if (fate) count(tally, `feed messages ${fate}`)
    else faults.push(`Message ${message.id} was accepted, and is neither in the feed, superseded nor an open item.`)
    if (notOlder.some(({ acceptedMs }) => acceptedMs < message.acceptedMs)) count(tally, 'feed messages that came after a newer one')
  }
  return faults
}

/** Returns what breaks the rule for a subject whose runs have all ended. */
export async function account(chain: ModelChain, subject: WebhookSubject, open: readonly ListedItem[], tally: Tally): Promise<string[]> {
  const checks = subject.receivers.map(async (receiver, at) => {
    const faults = subject.workflow.isFeed
      ? checkFeed(subject, open, receiver, await chain.rounds(receiver), tally)
      : checkPayroll(subject, open, receiver, await chain.paidIds(receiver), tally)
    return faults.map((fault) => `Target ${at + 1}: ${fault}`)
  })
  return (await Promise.all(checks)).flat()
}
