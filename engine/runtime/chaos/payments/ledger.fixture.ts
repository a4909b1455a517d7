// What is owed, as those know it who order the payments. It is kept outside the installation, so no restore or retention changes it.

import { type Hex, numberToHex } from 'viem'
import type { Delivery } from '../../../../bricks/kit'
import type { TestOwner } from '../../testing/installation.fixture'
import type { PublicCalls } from '../model/outsider.fixture'
import type { Places, Workflow } from './workflows.fixture'

/** One payment that is owed. Its id is also its recipient’s address, and is large enough to be found in calldata. */
export interface Order {
  id: number
  owedMs: number
  /** What stands for it where its id does not appear: a request’s id, or the data of a Substrate event. */
  alias?: Hex
  /** The installation’s replies to the requests for it. */
  accepted: Acceptance[]
  /** The last webhook message that asked for it. */
  request?: Delivery
  /** Whether its source has replaced it, or its owner has waived it. It may then be paid once or never. */
  isWithdrawn?: boolean
  /** Whether the owner has seen an open item of its own. */
  wasListed?: boolean
  /** Whether another copy had it signed, and an item has told the owner of that copy’s runs. */
  mayLackMessage?: boolean
  /** The idempotency keys of the messages that announced it as paid. */
  announcements: Set<string>
}

export interface Acceptance {
  run: Hex
  atMs: number
}

/** One deployment, with all that it owes. */
export interface Job {
  name: string
  workflow: Workflow
  places: Places
  owner: TestOwner
  deployment: Hex
  /** The contract that logs its orders: the one that takes its requests, or else the shop. */
  emitter: Hex
  /** Whether its owner names operators when the sequence says so. */
  changesToOperators: boolean
  orders: Order[]
  /** The accepted requests for an instalment that have not been reported as settled, and those that have. */
  presses: Set<Acceptance>
  settled: Acceptance[]
  /** Every report that any copy of the installation has had signed, by its calldata. */
  reports: Map<Hex, PublicCalls>
  /** For each run that a retry started, the orders of the item that it replaced. */
  retries: Map<Hex, Order[]>
  /** When its owner last looked whether it is paused. */
  seenMs: number
  isSourceDown: boolean
  faults: Set<string>
  /** What happened, for the message of a failure. */
  log: string[]
}

export const recipientOf = ({ id }: Order): Hex => numberToHex(id, { size: 20 })

/** Whether a text, such as calldata or an event, holds an order’s id, recipient or alias. */
export const mentions = (text: string, order: Order): boolean =>
  [recipientOf(order), order.alias].some((hex) => hex && text.includes(hex.slice(2)))

/** An order’s amount in whole tokens. Neighbouring orders differ, so that one cannot pass for another. */
export const amountOf = ({ id }: Order): number => 1 + (id % 97)

/** An order as a form, a message or a list states it. */
export const fieldsOf = (order: Order) => ({ id: String(order.id), to: recipientOf(order), amount: String(amountOf(order)) })

export const newOrder = (id: number, owedMs: number): Order => ({ id, owedMs, accepted: [], announcements: new Set() })
