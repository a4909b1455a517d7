import type { Hex } from 'viem'
import type { RunRecord } from '../../interfaces'
import { retryKey } from '../../protocol/attest/retry'
import type { WritePolicy } from '../../protocol/delivery/policy'
import { runIdOf } from '../../protocol/observe/witness'
import { batchOf, isKeyed } from '../../protocol/settle/safe-batch/batch'
import { hasCopiedIds } from '../../workflow/compile/copied-ids'
import { type Catalogue, findBrick } from '../../workflow/compile/resolve'
import { attemptIdsOf, MAX_RETRY_DEPTH } from '../relayer/written-before-restore'
import type { LoadedVersion } from '../runs/load'
import { policyOfVersion } from '../runs/policy'

type Version = Pick<LoadedVersion, 'bundle' | 'terms'>

/** Returns the writes that the fence holds. Repeating a latest value does no harm, and a request accepts only one answer. */
export function guardedWritesOf(catalogue: Catalogue, version: Version): WritePolicy[] {
  const { settlements } = version.bundle.content
  return policyOfVersion(catalogue, version).writes.filter(
    ({ node, isLatestValue }) => !isLatestValue && !settlements.some((point) => point.node === node && (point.feed || point.answer)),
  )
}

/** Whether a call pays only ids that this version copies from its source, so that the Safe’s module refuses every repeat of its work. */
export function isPaidByCopiedIds(
  catalogue: Catalogue,
  { bundle: { content } }: Version,
  { chain, receiver, payload }: { chain: string; receiver: string; payload: Hex | null },
): boolean {
  const batch = payload ? batchOf({ receiver, payload }) : undefined
  if (!isKeyed(batch)) return false
  const point = content.settlements.find(
    ({ account }) => account?.chain === chain && account.safe === batch.safe && account.job === batch.job,
  )
  return point !== undefined && hasCopiedIds(content, catalogue, point.node)
}

/** Whether a workflow relies on its state to do each piece of work once, as with Dedupe or Only once. */
export const isDeduplicating = (catalogue: Catalogue, { bundle }: Version): boolean =>
  bundle.content.plan.steps.some(({ brick, version }) => {
    const state = findBrick(catalogue, brick, version)?.state
    return Boolean(state?.storedKeys ?? state?.writesOnce)
  })

/** Returns the ids of the runs that would sign a call again, each after the one before. */
export function retryIdsOf(deployment: Hex, { run, slot }: { run: Hex; slot: number }): Hex[] {
  const ids: Hex[] = []
  while (ids.length < MAX_RETRY_DEPTH) ids.push(runIdOf(deployment, retryKey({ run: ids.at(-1) ?? run, slot })))
  return ids
}

/** Returns the ids under which a run’s call may have been made: those of the attempts at its work, and of their retries. */
export const relatedIdsOf = (run: RunRecord, slot: number): Hex[] =>
  attemptIdsOf(run).flatMap((id) => [id, ...retryIdsOf(run.deploymentId, { run: id, slot })])
