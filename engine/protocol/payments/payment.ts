// The record of a job’s payments informs people. What may be paid is decided by the workers and the Safe module, which never read it.

import { type Hex, zeroHash } from 'viem'
import * as z from 'zod'

const hex = z.templateLiteral(['0x', z.string()])

/** A job as one deployment records it. Anybody can name another owner’s Safe and job, so deployments share no rows. */
export interface PaymentJob {
  deployment: Hex
  chain: string
  safe: Hex
  job: Hex
}

/** Coins or tokens that leave a Safe. `asset` is zero for the chain’s coin, and `amount` is in base units. An approval is no transfer. */
export const transferSchema = z.object({ asset: hex, to: hex, amount: z.string(), decimals: z.int().nullable() })
export type Transfer = z.output<typeof transferSchema>

/**
 * - `due`: a run has chosen to pay it. If that run has ended, the payment waits for the next one, or for its block to become final.
 * - `held`: it was not paid, and `cause` says why.
 * - `dropped`: it is unpaid, and has left its list or lost its job, so no run will pay it.
 * - `paid`, `marked_done`: a final block shows that a run has paid it, or that the Safe has taken its id out of the job.
 */
export const paymentStateSchema = z.enum(['due', 'held', 'dropped', 'paid', 'marked_done'])

export const paymentSchema = z.object({
  /** The module’s hash of the id, or zero without an id. */
  key: hex,
  /**
   * Empty for the one row of an id. It tells apart payments without an id, and the unpaid requests that reuse an id: those of several
   * messages, or a row that has changed since its id was paid.
   */
  variant: z.string(),
  /** Null if there is no id, or if only its hash is known. */
  id: z.string().nullable(),
  round: z.string().nullable(),
  state: paymentStateSchema,
  /** The code of what has last kept it from being paid. */
  cause: z.string().nullable(),
  /** Null if they are unknown: the row is invalid, or the delivery that paid it cannot be found. */
  transfers: z.array(transferSchema).nullable(),
  /** The module’s hash of the calls, if they are known. */
  callsHash: hex.nullable(),
  /** The calls in words. Like `reason` and `remedy`, it is only ever displayed. */
  description: z.string(),
  reason: z.string(),
  remedy: z.string(),
  /** Whether later runs read it from its source again. */
  isPolled: z.boolean(),
  /** The newest run that has listed it while it was unpaid, or the run that has paid it. */
  runId: hex.nullable(),
  runNumber: z.int().nullable(),
  /** Its open item: a failed report, run or payday that may stand for several payments, or from `FIRST_OWN_SLOT` on, the row itself. */
  itemRunId: hex.nullable(),
  itemRunNumber: z.int().nullable(),
  itemSlot: z.int().nullable(),
  openedMs: z.int().nullable(),
  dismissedMs: z.int().nullable(),
  /** For each cause that a summary has reported, the run of that summary. A row of an earlier release may have `ROW_DROPPED` too. */
  reportedBy: z.record(z.string(), hex),
  createdMs: z.int(),
  /** The time of the block in which it was paid or marked as done. */
  doneMs: z.int().nullable(),
  /** The first 13 bytes of the id of the run that first signed it, as the module stores them. */
  paidBy: hex.nullable(),
  txHash: hex.nullable(),
})
export type Payment = z.output<typeof paymentSchema>

/** The slots of the payments that are open items of their own start here. No report has such a slot. */
export const FIRST_OWN_SLOT = 600_000

export const isDone = ({ state }: Pick<Payment, 'state'>): boolean => state === 'paid' || state === 'marked_done'
export const hasId = ({ key }: Pick<Payment, 'key'>): boolean => key !== zeroHash

/** Identifies a row among those of its job. */
export const rowIdOf = ({ key, variant }: Pick<Payment, 'key' | 'variant'>): string => `${key}/${variant}`

/** Returns a row about which nothing is known yet. */
export const newPayment = (key: Hex, variant: string, createdMs: number): Payment => ({
  key,
  variant,
  id: null,
  round: null,
  state: 'due',
  cause: null,
  transfers: null,
  callsHash: null,
  description: '',
  reason: '',
  remedy: '',
  isPolled: false,
  runId: null,
  runNumber: null,
  itemRunId: null,
  itemRunNumber: null,
  itemSlot: null,
  openedMs: null,
  dismissedMs: null,
  reportedBy: {},
  createdMs,
  doneMs: null,
  paidBy: null,
  txHash: null,
})

/** What a run asks a Safe to pay. */
export type PaymentRequest = Pick<Payment, 'key' | 'id' | 'round' | 'transfers' | 'callsHash' | 'description'>

/** Why a payment is not made. */
export type Hold = Pick<Payment, 'cause' | 'reason' | 'remedy'>

/** Whether a row is an open item of its own. A new one has no slot yet. */
export const isOwnItem = ({ itemRunId, itemSlot }: Payment): boolean =>
  itemRunId !== null && (itemSlot === null || itemSlot >= FIRST_OWN_SLOT)

/** Whether a run that has not ended is paying a row. */
export const isInFlight = ({ state, runId }: Payment, activeRuns: ReadonlySet<Hex>): boolean =>
  state === 'due' && runId !== null && activeRuns.has(runId)

/** Makes a row an open item of its own, on the run that has listed it, unless it is one. The store then gives it a free slot. */
export function withOwnItem(row: Payment, atMs: number): Payment {
  if (isOwnItem(row)) return row
  return { ...row, itemRunId: row.runId, itemRunNumber: row.runNumber, itemSlot: null, openedMs: atMs, dismissedMs: null }
}
