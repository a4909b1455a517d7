import type { Hex } from 'viem'
import type { Paydays } from '../../adapters/prisma/store'
import type { RunRecord } from '../../interfaces'
import { OUTCOME_SLOT } from '../../protocol/attest/attestation'
import { nextAttemptKey, TRIGGER_SLOT } from '../../protocol/chain-watch/event-retry'
import { runIdOf } from '../../protocol/observe/witness'
import { hasDatedFeed, type OwedWrite, owedWritesOf, paydayKeysOf } from '../../protocol/paydays/owed-writes'
import { scheduledKey, triggerOf } from '../../protocol/schedule/due'
import type { RuntimeDeps } from '../deps'
import { requireTrigger } from '../runs/bundle-start'
import { type LoadedVersion, loadVersion } from '../runs/load'

type Deps = Pick<RuntimeDeps, 'store' | 'catalogue'>

/** One payment of a payday, with the keys of its ids if they are known. */
export type Payment = OwedWrite & { keys: Hex[] | undefined }

/** A payday with its newest attempt, and the version of that attempt. */
export interface LoadedPayday extends LoadedVersion {
  paydayMs: number
  triggerKey: string
  /** Null if no run was started. */
  run: RunRecord | null
  isDismissed: boolean
  payments: Payment[]
}

/** Returns what a version pays on a payday. */
export const paymentsOf = ({ catalogue }: Deps, { bundle: { content } }: LoadedVersion, paydayMs: number): Promise<Payment[]> =>
  Promise.all(
    owedWritesOf(content, catalogue).map(async (write) => ({ ...write, keys: await paydayKeysOf(content, catalogue, write, paydayMs) })),
  )

/** Loads the payday of a row that has a single time. */
export async function loadPayday(deps: Deps, { deployment, version, fromMs: paydayMs, run: knownRun }: Paydays): Promise<LoadedPayday> {
  const { store, catalogue } = deps
  const { brick } = requireTrigger(triggerOf((await loadVersion(deps, deployment, version)).bundle.content, catalogue))
  // Retention may have deleted the attempts before the one that the row names.
  let triggerKey = (knownRun && (await store.run(knownRun))?.triggerKey) ?? scheduledKey(brick, paydayMs)
  // A later attempt may also have been recovered from the nodes.
  while (await store.run(runIdOf(deployment, nextAttemptKey(triggerKey)))) triggerKey = nextAttemptKey(triggerKey)
  const run = await store.run(runIdOf(deployment, triggerKey))
  const loaded = await loadVersion(deps, deployment, run?.version ?? version)
  const isDismissed = run !== null && (await store.itemState(run.id, TRIGGER_SLOT))?.closedAs === 'dismissed'
  return { ...loaded, paydayMs, triggerKey, run, isDismissed, payments: await paymentsOf(deps, loaded, paydayMs) }
}

/** Whether the module keeps every call of a payday from being made twice. */
const isIdempotent = ({ bundle, payments }: LoadedPayday): boolean =>
  bundle.content.settlements.every(({ node, feed }) => feed || payments.some((payment) => payment.node === node && payment.keys))

/** Explains why no late run may pay a payday, or returns undefined if one may. */
export async function explainUnpayable({ store, catalogue }: Deps, payday: LoadedPayday): Promise<string | undefined> {
  const { content } = payday.bundle
  if (triggerOf(content, catalogue)?.scheduledOnly === 'draws') return 'A late run would draw other random numbers.'
  if (hasDatedFeed(content, catalogue)) return 'A late run would write an outdated value to the workflow’s feed.'
  const isSigned = payday.run && (await store.attestations(payday.run.id)).some(({ slot }) => slot !== OUTCOME_SLOT)
  return isSigned && !isIdempotent(payday) ? 'Workers have signed a write of this run, which a late run could repeat.' : undefined
}
