// The rule for steps after a write: a run announces a success only if its own call reached every target, a failure only if it did not, and
// exactly one of the two in the end. A retry is another run, and announces nothing. The limits:
// 1. A restore makes the engine forget a failure that it has announced, so the repeated run may succeed after all.
// 2. A run that a restore has lost, whose result the owner sees as unknown, or whose ids other runs have paid, may announce nothing.

import type { Hex } from 'viem'
import { anchorAbi } from '../../../contracts/abi.gen'
import type { Http } from '../../../interfaces'
import { hashOf } from '../../../protocol/observe/witness'
import { ANNOUNCEMENT_HOST } from '../webhook-graphs.fixture'
import type { ModelChain } from './chain.fixture'
import type { ListedItem } from './database.fixture'
import { count, type Tally, type WebhookSubject } from './ledger.fixture'

/** Creates the receiver of the messages, which knows each by its idempotency key. Other requests get a price that never changes. */
export function createAnnouncements(nowMs: () => number) {
  const keys = new Set<string | undefined>()
  const wasSent = (run: Hex, step: string) => keys.has(hashOf('phat.effect/1', { run, step }))
  const http: Http = {
    async request({ url, headers }) {
      if (url.includes(ANNOUNCEMENT_HOST)) keys.add(headers?.['idempotency-key'])
      return { status: 200, headers: { 'content-type': 'application/json' }, body: '{"price":"1999.25"}', receivedAtMs: nowMs() }
    },
  }

  /** Returns what breaks the rule for a subject whose runs have all ended. `signed` has its reports, one for each run and target. */
  async function check(
    chain: ModelChain,
    subject: WebhookSubject,
    { signed, open }: { signed: readonly { run: Hex; anchor: Hex }[]; open: readonly ListedItem[] },
    tally: Tally,
  ): Promise<string[]> {
    if (!subject.workflow.announces) return []
    const faults: string[] = []
    const paid = subject.workflow.safe ? await Promise.all(subject.receivers.map(chain.paidIds)) : []
    const paidOrders = new Set<number>()
    for (const run of subject.retries.keys())
      if (wasSent(run, 'delivered') || wasSent(run, 'failed')) faults.push(`The retry ${run.slice(0, 8)} ran steps after its write.`)
    for (const [run, { id }] of new Map(subject.accepted.map((one) => [one.run, one]))) {
      const address = signed.find((one) => one.run === run)?.anchor
      const statusOf = (_: Hex, slot: number) =>
        address && chain.reader.readContract({ address, abi: anchorAbi, functionName: 'statusOf', args: [subject.deployment, run, slot] })
      const isDelivered = (await Promise.all(subject.receivers.map(statusOf))).every((status) => status === 1)
      const [saysDelivered, saysFailed] = [wasSent(run, 'delivered'), wasSent(run, 'failed')]
      const isLost = subject.accepted.some((one) => one.run === run && one.isLost)
      const isUnknown = [...open, ...subject.dismissed].some((item) => item.run === run && item.receiver === null)
      const isPaidOnce = paid.some((ids) => ids.includes(id))
      const name = `Run ${run.slice(0, 8)} of order ${id}`
      if (saysDelivered && !isDelivered) faults.push(`${name} announced a success, and was not delivered.`)
      if (saysDelivered && subject.workflow.safe && paidOrders.has(id)) faults.push(`${name} announced a payment that another run made.`)
      if (saysFailed && isDelivered && !isLost && !subject.interrupted.has(id))
        faults.push(`${name} announced a failure, and was delivered.`)
      const hasTwin = subject.accepted.some((one) => one.id === id && one.run !== run)
      if (address && !saysDelivered && !saysFailed && !isLost && !isUnknown && !(isPaidOnce && hasTwin))
        faults.push(`${name} was signed, and announced nothing.`)
      if (saysDelivered) paidOrders.add(id)
      if (saysDelivered || saysFailed)
        count(tally, `${saysDelivered ? 'successes' : 'failures'} announced${subject.workflow.safe ? ' by Safe calls' : ''}`)
    }
    return faults
  }

  return { http, check }
}
