// The module’s events show neither where one report ends and the next begins, nor whether tokens were sent or approved. The other events of
// the transaction do.

import { type Hex, pad, toEventSelector } from 'viem'
import { SAFE_CALLS_ADDRESS } from '../../../contracts/addresses.gen'
import type { Receipt } from '../../../interfaces'
import type { PaymentJob } from '../../../protocol/payments/payment'
import { type DeliveryEvent, readDeliveryEvent } from '../../../protocol/settle/delivery-event'
import { isEventOf, readModuleEvent } from './module-events'

const TOKEN_EVENTS = new Map<Hex | undefined, 'transfer' | 'approval'>([
  [toEventSelector('Transfer(address,address,uint256)'), 'transfer'],
  [toEventSelector('Approval(address,address,uint256)'), 'approval'],
])

/** What a receipt says about one of a job’s events. */
export interface EventFacts {
  /** The anchor’s event that ends the report. The events of one report share the object. */
  delivery?: DeliveryEvent | undefined
  /** What the token has logged in response to a `Spent` event, if anything. */
  tokenEvent?: 'transfer' | 'approval' | undefined
}

/** Returns the facts of each of a job’s events in a transaction, in their order. `anchors` are in lower case. */
export function readReceiptFacts(job: Pick<PaymentJob, 'safe' | 'job'>, logs: Receipt['logs'], anchors: readonly string[]): EventFacts[] {
  const all: EventFacts[] = []
  let awaitedToken: string | undefined
  for (const log of logs) {
    const address = log.address.toLowerCase()
    const delivery = anchors.includes(address) ? readDeliveryEvent(log) : null
    const newest = all.at(-1)
    if (address === SAFE_CALLS_ADDRESS && isEventOf(job, log)) {
      const event = readModuleEvent(log)
      all.push({})
      awaitedToken = event.kind === 'spent' ? event.asset : undefined
    } else if (delivery?.delivered && delivery.receiver === SAFE_CALLS_ADDRESS) {
      for (const facts of all) facts.delivery ??= delivery
      awaitedToken = undefined
    } else if (newest && address === awaitedToken && log.topics[1] === pad(job.safe)) {
      // Only the first event counts, because an approved spender’s transfer follows the approval.
      newest.tokenEvent ??= TOKEN_EVENTS.get(log.topics[0])
    }
  }
  return all
}
