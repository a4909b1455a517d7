import type { Hex } from 'viem'
import type { AccountList } from '../../../../bricks/kit/definition/account'
import { rowsAt } from '../../../protocol/agree/due-rows'
import type { SlotReport } from '../../../protocol/attest/attestation'
import { batchOf } from '../../../protocol/settle/safe-batch/batch'
import { ownEntryOf } from '../../../workflow/graph/of-node'
import type { RuntimeDeps } from '../../deps'
import { isPrepared, withVersion } from '../load'
import { agreementOf, outcomeOf } from '../outcome'
import { loadBatchNames } from './batch-names'

/** A run’s reports to Safes, whether or not they were sent, the ids of their items, and the rows of its lists that it held back. */
export interface SignedCalls {
  reports: { slot: number; chain: string; payload: string }[]
  items: { key: string; id: string }[]
  held: { id: string | undefined; note: string | undefined }[]
}

/** Replays the tail of a run that has an agreement, to find its calls from Safes. */
export async function replaySignedCalls(deps: Pick<RuntimeDeps, 'store' | 'catalogue'>, id: Hex): Promise<SignedCalls | undefined> {
  const run = await deps.store.run(id)
  const loaded = run && (await withVersion(deps, run))
  if (!loaded || !isPrepared(loaded)) return undefined
  const [{ reports, lists = [] }, { otherRows = {} }] = await Promise.all([outcomeOf(deps, loaded), agreementOf(deps, id)])
  const { batches, slotOfEachStep } = findBatches(reports)
  const names = await Promise.all(slotOfEachStep.map((slot) => loadBatchNames(deps, loaded, slot)))
  return {
    reports: batches.map(({ slot, chain, payload }) => ({ slot, chain, payload })),
    items: names.flatMap(({ ids }) => [...ids].map(([key, name]) => ({ key, id: name }))),
    held: [...lists].flatMap(([node, list]) => describeHeldRows(list, ownEntryOf(otherRows, node)?.held ?? [])),
  }
}

/** Returns the reports to Safes, and one slot for each of their steps. Any slot of a list names all its ids. */
export function findBatches(reports: readonly SlotReport[]): { batches: SlotReport[]; slotOfEachStep: number[] } {
  const batches = reports.filter((report) => batchOf(report))
  return { batches, slotOfEachStep: [...new Map(batches.map(({ node, slot }) => [node, slot])).values()] }
}

const describeHeldRows = (list: AccountList, positions: number[]): SignedCalls['held'] =>
  rowsAt(list, positions).map((row) => ({ id: row.id, note: row.refusal?.message ?? `Held back: ${list.describe(row)}.` }))
