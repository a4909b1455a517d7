// What is owed, as those know it who order the payments. It is kept outside the installation, so no restore or retention changes it.

import { type Hex, numberToHex } from 'viem'
import type { Delivery } from '../../../../bricks/kit'
import type { TestOwner } from '../../testing/installation.fixture'
import type { PublicCalls } from '../model/outsider.fixture'
import type { Places, Workflow } from './workflows.fixture'

/** The recipient and the amount of a transfer. */
export interface Values {
  to: Hex
  baseUnits: bigint
}

/** One payment that is owed. Outside of rounds, its id is also its first recipient’s address, and is large enough to be found in calldata. */
export interface Order {
  id: number
  owedMs: number
  /** Its round, if its list has no ids. */
  round: string | undefined
  values: Values
  /** What its row said before each correction. */
  formerValues: Values[]
  /** What stands for it where its id does not appear: a request’s id, or the data of a Substrate event. */
  alias?: Hex
  /** The installation’s replies to the requests for it. */
  accepted: Acceptance[]
  /** The last webhook message that asked for it. */
  request?: Delivery
  /** Whether its source has replaced or cancelled it, or its owner has waived it. It may then be paid once or never. */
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
  paysFromSafe: boolean
  firstId: number
  orders: Order[]
  /** Whether its list has been edited since its owner last signed a round’s name. */
  hasUnreadEdit?: boolean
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

export const TOKEN_UNIT = 1_000_000n

export const addressOf = (number: bigint): Hex => numberToHex(number, { size: 20 })

const allValuesOf = ({ values, formerValues }: Order): Values[] => [values, ...formerValues]
const isSame = (a: Values, b: Values): boolean => a.to === b.to && a.baseUnits === b.baseUnits

/** Whether a transfer pays an order as it stands. */
export const isAsListed = (transfer: Values, { values }: Order): boolean => isSame(transfer, values)

/** Whether a transfer pays an order as it stands or once stood. */
export const isOfOrder = (transfer: Values, order: Order): boolean => allValuesOf(order).some((values) => isSame(transfer, values))

/** Whether calldata holds the arguments of a transfer. */
export const paysValues = (calldata: string, { to, baseUnits }: Values): boolean =>
  calldata.includes(to.slice(2) + numberToHex(baseUnits, { size: 32 }).slice(2))

/** Whether a text, such as calldata or an event, holds an order’s id, recipient or alias. Only amounts tell a person’s rounds apart. */
export function mentions(text: string, order: Order): boolean {
  if (order.round) return allValuesOf(order).some((values) => paysValues(text, values))
  return [...allValuesOf(order).map(({ to }) => to), order.alias].some((hex) => hex && text.includes(hex.slice(2)))
}

/** An order’s id as the manual says that people see it. */
export const rowIdOf = ({ id, round, values }: Order): string => (round ? `${values.to} @ ${round}` : String(id))

/** An order as a form, a message or a list states it. */
export function fieldsOf({ id, round, values }: Order): Record<string, string> {
  return { ...(round ? { month: round } : { id: String(id) }), to: values.to, amount: String(values.baseUnits / TOKEN_UNIT) }
}

/** The orders that a job’s source shows. If a Form names the rounds, those are only the newest round’s. */
export function listedOrders({ orders, workflow }: Job): Order[] {
  const standing = orders.filter(({ isWithdrawn }) => !isWithdrawn)
  return workflow.rounds === 'form' ? standing.filter(({ round }) => round === orders.at(-1)?.round) : standing
}

interface Row {
  to?: Hex
  round?: string | undefined
}

/** Neighbouring orders have different amounts, so that one cannot pass for another. */
export function newOrder(id: number, owedMs: number, { to = addressOf(BigInt(id)), round }: Row = {}): Order {
  const values = { to, baseUnits: BigInt(1 + (id % 97)) * TOKEN_UNIT }
  return { id, owedMs, round, values, formerValues: [], accepted: [], announcements: new Set() }
}

export const nextOrder = ({ firstId, orders }: Job, owedMs: number, row?: Row): Order => newOrder(firstId + orders.length, owedMs, row)
