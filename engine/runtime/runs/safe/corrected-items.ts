// A polled source has the last word on an id. If a later reading has been paid, the values of an earlier report are no longer owed.

import type { Hex } from 'viem'
import type { RestoreGap } from '../../../interfaces'
import { RESTORE_SKEW_MS } from '../../../protocol/health/restore-skew'
import { paymentIdOf } from '../../../workflow/compile/payment-id'
import type { RuntimeDeps } from '../../deps'
import type { PreparedRun } from '../load'
import { agreementOf, outcomeOf } from '../outcome'
import { isStepPolled } from './list-job'
import type { ItemReading } from './read-module'

/**
 * Whether a later run than `run` has made a payment. `payer` is the paying run’s number, or null if the database lacks that run. A restore
 * loses only the runs after its backup, so such a run is known to be later only than one whose reading the backup has. Even that is
 * unknown while a report that an earlier restore has lost could still be delivered.
 */
export function isPaidByLaterRun(
  run: { number: number; readMs: number; validityMs: number },
  { payer, paidMs }: { payer: number | null; paidMs: number },
  gaps: readonly Pick<RestoreGap, 'fromMs' | 'toMs'>[] = [],
): boolean {
  if (payer !== null) return payer > run.number
  const mayBeEarlier = gaps.some(({ fromMs, toMs }) => fromMs < run.readMs && paidMs <= toMs + run.validityMs + RESTORE_SKEW_MS)
  const mayBeLater = paidMs > run.readMs && gaps.some(({ fromMs }) => run.readMs <= fromMs)
  return mayBeLater && !mayBeEarlier
}

/** Returns a report’s items, of which those that a later run has paid as corrected count as paid by another run. */
export async function withCorrections(
  deps: RuntimeDeps,
  loaded: PreparedRun,
  node: string,
  items: ItemReading['items'],
): Promise<ItemReading['items']> {
  const changed = items.filter(({ state }) => state === 'changed')
  if (changed.length === 0) return items
  const { run, bundle } = loaded
  const isPolled = isStepPolled(deps, loaded, node, (await outcomeOf(deps, loaded)).lists?.get(node))
  // An id from the workflow’s state may stand for other work in the later run.
  const hasStateIds = paymentIdOf(bundle.content, deps.catalogue, node)?.main?.origin === 'state'
  if (!isPolled || hasStateIds) return items

  const reading = { number: run.number, readMs: (await agreementOf(deps, run.id)).nowMs, validityMs: loaded.terms.validityMs }
  const payers = new Map<Hex, number | null>()
  for (const prefix of new Set(changed.map(({ record }) => record.run)))
    payers.set(prefix, await deps.store.runNumberByPrefix(run.deploymentId, prefix))
  return items.map((item) => {
    const payment = { payer: payers.get(item.record.run) ?? null, paidMs: item.record.atS * 1000 }
    const isCorrected = item.state === 'changed' && isPaidByLaterRun(reading, payment, deps.gaps)
    return isCorrected ? { ...item, state: 'other' } : item
  })
}
