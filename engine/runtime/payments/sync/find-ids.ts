// The chain has only the hash of an id. Each source here offers candidates, and an id counts if it has that hash.

import { type Hex, keccak256, stringToBytes } from 'viem'
import { roundOfId } from '../../../../bricks/kit/safe/round-id'
import { owedWritesOf } from '../../../protocol/paydays/owed-writes'
import type { DoneId } from '../../../protocol/payments/apply-done'
import { triggerOf } from '../../../protocol/schedule/due'
import { batchOf } from '../../../protocol/settle/safe-batch/batch'
import type { RuntimeDeps } from '../../deps'
import { isPrepared, loadVersion, withVersion } from '../../runs/load'
import { outcomeOf } from '../../runs/outcome'
import { loadBatchNames } from '../../runs/safe/batch-names'
import type { FollowedJob } from './followed-jobs'
import { logFailure } from './log-failure'

/** A payday may be paid late, so this many scheduled times before a payment are tried. */
const MAX_PAYDAYS = 200
const MAX_LATENESS_MS = 400 * 86_400_000
/** A block’s time can be this far behind the schedule’s clock. */
const BLOCK_SKEW_MS = 60_000

export const keyOfId = (id: string): Hex => keccak256(stringToBytes(id))

/** Adds the id, and its round, to each payment for which the database or the schedule has one. The cheaper sources come first. */
export async function withIds(deps: RuntimeDeps, job: FollowedJob, done: readonly DoneId[]): Promise<DoneId[]> {
  const ids = new Map(done.map(({ key, id }) => [key, id]))
  const unnamed = () => done.filter(({ key }) => ids.get(key) === undefined)
  const offer = (candidates: Iterable<string>) => {
    for (const id of candidates) ids.set(keyOfId(id), id)
  }
  if (unnamed().length > 0) offer(await deps.store.listKnownIds(job))
  for (const run of new Set(unnamed().flatMap(({ run }) => run?.id ?? []))) offer(await idsOfRun(deps, job, run))
  const schedules = unnamed().length > 0 ? await paydaySchedulesOf(deps, job) : []
  for (const { key, record } of unnamed())
    for (const next of schedules) if (ids.get(key) === undefined) offer(findPayday(next, key, record.atS * 1000 + BLOCK_SKEW_MS))
  const hasRounds = job.accounts.some((account) => account.ids?.round)
  return done.map((one) => {
    const id = ids.get(one.key)
    return { ...one, id, round: hasRounds && id !== undefined ? roundOfId(id) : undefined }
  })
}

/** A run that cannot be evaluated again must not keep its payments out of the record, so it only loses their ids. */
async function idsOfRun(deps: RuntimeDeps, job: FollowedJob, id: Hex): Promise<string[]> {
  const run = await deps.store.run(id)
  if (!run || !(await deps.store.agreement(id))) return []
  try {
    const loaded = await withVersion(deps, run)
    if (!isPrepared(loaded)) return []
    const { reports } = await outcomeOf(deps, loaded)
    const slots = new Map(reports.filter((report) => batchOf(report)?.job === job.job).map(({ node, slot }) => [node, slot]))
    const names = await Promise.all([...slots.values()].map((slot) => loadBatchNames(deps, loaded, slot)))
    return names.flatMap(({ ids }) => [...ids.values()])
  } catch (error) {
    logFailure(deps, job.deployment, error)
    return []
  }
}

type NextTime = (afterMs: number) => number | null

async function paydaySchedulesOf(deps: RuntimeDeps, { deployment, job, owner }: FollowedJob): Promise<NextTime[]> {
  const schedules: NextTime[] = []
  for (const n of new Map(owner.versions.map((version) => [version.bundleId, version.n])).values()) {
    const { content } = (await loadVersion(deps, deployment, n)).bundle
    const hasPaydays = owedWritesOf(content, deps.catalogue).some(({ account }) => account.job === job && account.ids)
    const trigger = hasPaydays ? triggerOf(content, deps.catalogue, deployment) : undefined
    if (trigger) schedules.push((afterMs) => trigger.next(afterMs))
  }
  return schedules
}

/** Finds the scheduled time up to `untilMs` that has this key. A schedule only goes forward, so it is searched in ever earlier periods. */
function findPayday(next: NextTime, key: Hex, untilMs: number): string[] {
  let tried = 0
  for (let [endMs, spanMs] = [untilMs, 2 * BLOCK_SKEW_MS]; untilMs - endMs < MAX_LATENESS_MS; spanMs *= 2) {
    for (let atMs = next(endMs - spanMs); atMs !== null && atMs <= endMs; atMs = next(atMs)) {
      const id = new Date(atMs).toISOString()
      if (keyOfId(id) === key) return [id]
      if (++tried === MAX_PAYDAYS) return []
    }
    endMs -= spanMs
  }
  return []
}
