// What the sender and the owner of a webhook deployment know. The model keeps it outside the installation, so no restore changes it.

import type { Hex } from 'viem'
import type { Delivery } from '../../../../bricks/kit'
import type { DeploymentTerms } from '../../../protocol/deploy/act'
import type { TestOwner } from '../../testing/installation.fixture'
import type { WebhookWorkflow } from '../webhook-graphs.fixture'
import type { ListedItem } from './database.fixture'

/** A signed message for the order `id`. A feed takes the id as its value. */
export interface Message {
  id: number
  signedMs: number
  request: Delivery
}

/** A request that the gateway accepted, with its reply. */
export interface Acceptance extends Message {
  run: Hex
  repeated: boolean
  acceptedMs: number
  /** Whether it came after a backup that was then restored. */
  isLost: boolean
}

/** An event after which Dedupe may pass an order again. It can only affect the `orders` that had been accepted before it. */
export interface StateLoss {
  atMs: number
  orders: ReadonlySet<number>
  /** The runs that had been accepted and had not started. */
  waiting: ReadonlySet<Hex>
}

/** One webhook deployment, with its history. */
export interface WebhookSubject {
  deployment: Hex
  owner: TestOwner
  committee: Partial<DeploymentTerms>
  /** Its feed, or its payrolls. */
  receivers: Hex[]
  /** The last of its payrolls, which is the one that can be locked. */
  payroll: Hex | undefined
  workflow: WebhookWorkflow
  isPaused: boolean
  /** Whether an outsider or a lock interferes with its calls. */
  isDisturbed: boolean
  signed: Message[]
  accepted: Acceptance[]
  stateLosses: StateLoss[]
  /** For each run that the owner’s `retry` started, the item that it replaced. */
  retries: Map<Hex, ListedItem>
  dismissed: ListedItem[]
  /** Every run that the owner has seen in the list of open items. */
  listedRuns: Set<Hex>
  /** The orders that were accepted and not paid everywhere between a backup and its restore. */
  interrupted: Set<number>
  /** What happened, for the message of a failure. */
  log: string[]
}

/** Returns the message’s run that an item goes back to, through any retries. */
export function originalRun(subject: WebhookSubject, { run }: ListedItem): Hex {
  const replaced = subject.retries.get(run)
  return replaced ? originalRun(subject, replaced) : run
}

/** Whether an item stands for the work at a receiver. A retry is for one receiver alone, even if it ends unsigned. */
export function coversReceiver(subject: WebhookSubject, item: ListedItem, receiver: Hex): boolean {
  const own = item.receiver ?? subject.retries.get(item.run)?.receiver
  // The receiver of a Safe’s call is the module.
  return !own || own === receiver || subject.workflow.safe !== undefined
}

/**
 * Whether an item says that its call was not made, and can be signed again. After a restore, a delivery through another contract cannot be
 * compared. Its item says so, and only an owner who declares the call unpaid can retry it.
 */
export const offersRetry = ({ log }: WebhookSubject, { canRetry, reason }: ListedItem): boolean =>
  canRetry && !(log.includes('restore') && reason.startsWith('It is unknown whether the call'))

/** Counts the situations that the sequences have reached. */
export type Tally = Record<string, number>

/** Adds to the count of a situation. */
export function count(tally: Tally, situation: string, times = 1): void {
  tally[situation] = (tally[situation] ?? 0) + times
}
