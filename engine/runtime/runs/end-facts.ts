import { canonicalJson, sightingSchema } from '../../../bricks/kit'
import type { RunChange, RunRecord } from '../../interfaces'
import { awaitedWrites } from '../../protocol/attest/after-write'
import type { TailResult } from '../../protocol/attest/evaluate-tail'
import { writesOf } from '../../protocol/attest/group-writes'
import { sentMsOf } from '../../protocol/attest/report-time'
import { stepsOfRetry } from '../../protocol/attest/retry'
import { dueEffects } from '../../protocol/attest/tail-result'
import { writeTrackersOf } from '../../protocol/attest/write-trackers'
import { retriesEvent } from '../../protocol/chain-watch/event-retry'
import { isEventRun, RUN_KINDS } from '../../protocol/record/run-status'
import { triggerOf } from '../../protocol/schedule/due'
import { ownEntryOf } from '../../workflow/graph/of-node'
import type { RuntimeDeps } from '../deps'
import { originOfCall } from './call-origin'
import { findRetryObstacle } from './event-answer'
import { loadVersion, type PreparedRun } from './load'
import type { EndFacts, SignedFacts } from './open-items'
import { policyOfRun, policyOfVersion, writePoliciesOf } from './policy'
import { itemsOfEffects } from './results/effect-items'
import { recordFaults } from './safe/fault-items'
import { loadStateUse } from './state'

type Deps = Pick<RuntimeDeps, 'store' | 'catalogue' | 'clock' | 'gaps'>

/** A run that a quorum has signed, with the results of all of its reports. */
export interface SignedRun extends Pick<SignedFacts, 'slots' | 'why'> {
  loaded: PreparedRun
  outcome: TailResult
}

/** Loads what `openItemsOf` needs, and records the payments that could not be encoded. `change` is stored with the run’s end. */
export async function loadEndFacts(
  deps: Deps,
  { run, end, why }: Pick<EndFacts, 'end' | 'why'> & { run: RunRecord },
  change: Partial<RunChange>,
  signed: SignedRun | undefined,
): Promise<EndFacts> {
  const { catalogue } = deps
  const version = await loadVersion(deps, run.deploymentId, run.version)
  const { content } = version.bundle
  const policy = signed ? policyOfRun(catalogue, signed.loaded) : policyOfVersion(catalogue, version)
  const trigger = RUN_KINDS[run.kind].isQueued ? triggerOf(content, catalogue) : null
  const hasEffectSteps = content.plan.steps.some(({ kind }) => kind === 'effect')
  const mayHaveLostEffect = hasEffectSteps && (end === 'failed' || end === 'partly_settled')
  const effects = mayHaveLostEffect ? [...(change.effects ?? []), ...(await deps.store.effects(run.id))] : []
  const hasLostEffect = effects.some(({ status }) => status === 'failed')
  const events = hasLostEffect ? [...(await deps.store.events(run.id, 0)), ...(change.events ?? [])] : []
  const isEventRetry = retriesEvent(run.act?.act)
  const signedFacts = signed && (await loadSignedFacts(deps, signed, change))
  // A retried event must not supersede the item of a later event in its block.
  const tieBreakMs = isEventRetry && signed ? 1 : 0
  const isUnansweredEvent = isEventRun(run) && !signed
  // The run of an event may be created after a restore, although the original installation has seen that event too.
  const blockMs = isUnansweredEvent ? sightingSchema.safeParse(run.input).data?.block.timeMs : undefined
  const knownMs = Math.min(run.createdMs, blockMs ?? run.createdMs)
  return {
    run,
    end,
    why,
    policy,
    hasEffectSteps,
    watch: trigger?.watch?.kind,
    effectItems: itemsOfEffects({ run, ...version }, { effects, events }, signedFacts?.isLastWrite).openItems ?? [],
    sentMs: trigger && (!run.act || isEventRetry) && policy.feedOrder === 'sent' ? sentMsOf(trigger, run) - tieBreakMs : undefined,
    isFromBackup: deps.gaps?.some(({ toMs }) => knownMs <= toMs) ?? false,
    retryObstacle: isUnansweredEvent ? await findRetryObstacle(deps, run, version, change) : undefined,
    signed: signedFacts,
  }
}

async function loadSignedFacts(deps: Deps, signed: SignedRun, change: Partial<RunChange>): Promise<SignedFacts> {
  const { loaded, outcome, slots, why } = signed
  const latestValueSlots: number[] = []
  for (const { slot, isFeed } of writePoliciesOf(policyOfRun(deps.catalogue, loaded), ...outcome.reports)) {
    const origin = isFeed ? undefined : await originOfCall(deps, loaded.run, slot)
    if (origin?.isLatestValue && origin.version === loaded.run.version) latestValueSlots.push(slot)
  }
  const isReserved = slots.some(({ state }) => state !== 'delivered') && (await loadStateUse(deps, loaded, outcome)) === 'reserved'
  return {
    outcome,
    slots,
    why,
    isReserved,
    latestValueSlots,
    faults: await recordFaults(deps, loaded, outcome),
    awaitedWrites: awaitedWrites(loaded.bundle.content, outcome.reports),
    retrySteps: stepsOfRetry(loaded.bundle.content),
    isLastWrite: await isLastWrite(deps, signed, change),
  }
}

/** Whether a brick such as Only once passes nothing on after this run. Its state is stored with the end, or was stored earlier. */
export async function isLastWrite(
  { catalogue, store }: Deps,
  { loaded: { run, bundle }, outcome }: Pick<SignedRun, 'loaded' | 'outcome'>,
  { states }: Partial<RunChange> = {},
) {
  const trackers = writeTrackersOf(bundle.content.plan.steps, catalogue).filter(({ writesOnce }) => writesOnce)
  const made = [...outcome.reports.flatMap(writesOf).map(({ node }) => node), ...dueEffects(bundle, outcome.traces)]
  const finished = trackers.filter(({ outputs }) => outputs.some((output) => made.includes(output)))
  if (finished.length === 0) return false
  // A later run may have re-armed the brick since, so the newest state does not show whether this run’s was stored.
  if (finished.some(({ rearmedState }) => rearmedState !== undefined) && !states) {
    const snapshot = await store.state(run.deploymentId, outcome.stateVersion + (run.prepared.stateOffset ?? 0))
    if (snapshot.run === run.id) return true
  }
  const { values } = states ? { values: outcome.state } : await store.state(run.deploymentId)
  return finished.some(({ id }) => canonicalJson(ownEntryOf(values, id) ?? null) === canonicalJson(ownEntryOf(outcome.state, id) ?? null))
}
