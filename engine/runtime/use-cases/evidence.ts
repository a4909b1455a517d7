import type { Hex } from 'viem'
import { Fault } from '../../../bricks/kit'
import { hasSubstrateTarget } from '../../../bricks/kit/chains/chain-id'
import type { Prepared, RunRecord } from '../../interfaces'
import { awaitedWrites } from '../../protocol/attest/after-write'
import type { DeploymentTerms } from '../../protocol/deploy/act'
import { keysOfVersion } from '../../protocol/deploy/approvers/key-changes'
import { RUN_FEATURES } from '../../protocol/deploy/features'
import { committeePolicyOf, operatorsOf } from '../../protocol/deploy/terms'
import type { RunEvent } from '../../protocol/record/events'
import {
  ALREADY_ANSWERED,
  ALREADY_PAID,
  type DrawnCommittee,
  EVIDENCE_FORMAT,
  type Evidence,
  evidenceSchema,
  sealEvidence,
  WRITTEN_BEFORE_RESTORE,
  writeReport,
} from '../../protocol/record/evidence'
import { participantsOf } from '../../protocol/record/evidence-members'
import { unsignedPartOf } from '../../protocol/record/evidence-unsigned'
import { foldFailedDeliveries, isSlotTaken } from '../../protocol/record/failed-deliveries'
import { foldBatchReviews, foldSkippedReports } from '../../protocol/record/fold-settlements'
import { hideNodeHosts } from '../../protocol/record/hide-node-hosts'
import { joinRuntimes } from '../../protocol/record/runtimes'
import { runEndSchema } from '../../protocol/record/statuses'
import type { BundleContent } from '../../workflow/bundle/bundle'
import { withVersion } from '../runs/load'
import { loadOutcome } from '../runs/outcome'
import { loadState } from '../runs/state'
import { drawForEpoch } from '../signer-sets/draw'
import type { CaseDeps } from './deps'
import { detailsCleared } from './retention-settings'

/** Builds the fault for a run that will never have evidence. */
export const endedWithoutCommittee = (): Fault =>
  new Fault('no_evidence', 'The run ended before it had a committee, so there is nothing to replay.', {
    remedy: 'See the run’s reason for why it ended.',
  })

/**
 * Builds a run’s evidence file, which holds everything needed to replay the run.
 * @throws {Fault} `run_unknown`; `details_cleared`; `no_evidence` if the run has no committee.
 */
export const buildEvidence = async (deps: CaseDeps, id: Hex): Promise<Evidence> => sealEvidence(await collectEvidence(deps, id))

/** Collects a run’s evidence with a content hash of zeros. Hashing is slow for a large run, so a caller may seal it in another thread. */
export async function collectEvidence(deps: CaseDeps, id: Hex): Promise<Evidence> {
  const { store } = deps
  const run = await loadWholeRun(deps, id)
  const version = await store.version(run.deploymentId, run.version)
  if (!version) throw await store.unknownRun(id)
  const { prepared } = run
  if (!prepared && run.endedMs !== null) throw endedWithoutCommittee()
  if (!prepared) {
    throw new Fault('no_evidence', 'No worker has run yet, so there is nothing to replay.', {
      remedy: 'Wait until the run has a committee.',
      retry: true,
    })
  }
  const { deployment, version: versionRecord } = version
  const { act } = versionRecord.signedAct
  if (!('terms' in act)) throw new Error(`Version ${versionRecord.n} of ${deployment.id} was made by an act without terms.`)
  const operators = operatorsOf(act.terms)
  const [drawn, observations, agreement, attestations, settlements, events, state] = await Promise.all([
    operators ? null : drawnCommittee(deps, run, prepared, act.terms),
    store.recordings(id),
    store.agreement(id),
    store.attestations(id),
    store.settlements(id),
    store.events(id, 0),
    loadState(store, deployment.id, prepared),
  ])
  // Details that were pruned or deleted in the meantime must not be taken for complete ones.
  await loadWholeRun(deps, id)
  const loaded = { ...(await withVersion(deps, run)), run: { ...run, prepared } }
  const { bundle } = loaded
  const outcome = agreement && (await loadOutcome(deps, loaded, agreement))
  // Only the digest of a lost report is known, which proves nothing.
  const lostSlots = outcome?.reports.flatMap(({ slot, isLost }) => (isLost ? slot : [])) ?? []
  const isKnown = ({ slot }: { slot: number }) => !lostSlots.includes(slot)
  const { id: runId, number, triggerKey, dueMs, input } = run
  // Evidence is made to be passed on, so it names no RPC node.
  const rpcUrls = [...deps.chains.values(), ...deps.substrateChains.values()].flatMap(({ settings }) => settings.rpcUrls)
  const reason = joinRuntimes(hideNodeHosts(run.reason, rpcUrls), prepared.runtimes)
  const end = runEndSchema.safeParse(run.status)
  const { founders, instance = act.instance } = deployment
  const keys = keysOfVersion(deployment.keyChanges, versionRecord.signedAct)
  const isSubstrate = hasSubstrateTarget(act.terms.targets)
  const parts = {
    format: EVIDENCE_FORMAT,
    base: baseFormatOf(founders !== undefined, isSubstrate),
    features: RUN_FEATURES,
    bundle: { id: bundle.id, text: bundle.text },
    deployment: {
      id: deployment.id,
      name: deployment.name,
      ...keys,
      nonce: deployment.nonce,
      version: versionRecord.n,
      signedAct: versionRecord.signedAct,
      ...(founders ? { founders } : {}),
      ...(instance === act.instance ? {} : { instance }),
    },
    run: {
      id: runId,
      number,
      triggerKey,
      dueMs,
      input,
      act: run.act,
      end: end.success ? end.data : null,
      reason,
      ...replayInputsOf(prepared, agreement),
    },
    committee: operators ? { kind: 'operators', members: operators } : { ...drawn, ...(founders ? { kind: 'drawn' } : {}) },
    targets: prepared.targets,
    ...(isSubstrate && { accounts: prepared.accounts ?? {} }),
    state: { version: state.version, values: state.values },
    observations: observations.map(({ body, signature, exchanges }) => ({ observation: { body, signature }, exchanges })),
    agreement: agreement && {
      setHash: agreement.setHash,
      nowMs: agreement.nowMs,
      members: agreement.set.map(({ body }) => body.worker),
      values: agreement.values,
      settled: agreement.settled,
    },
    reports: (outcome?.reports ?? []).filter(isKnown).map(({ slot, node, chain, anchor, payload, report, digest }) => ({
      slot,
      node,
      chain,
      anchor,
      payload,
      report: writeReport(report),
      digest,
    })),
    attestations: attestations.filter(isKnown).map(({ worker, slot, digest, signature }) => ({ worker, slot, digest, signature })),
    settlements: joinSettlements(events, settlements)
      .filter(isKnown)
      .map(({ slot, chain, status, txHash, blockNumber, blockHash }) => ({
        slot,
        chain,
        status,
        txHash,
        blockNumber: blockNumber === null ? null : String(blockNumber),
        blockHash,
      })),
  }
  const quotes = act.terms.enclave && { enclaves: await store.enclaveClaims(participantsOf(parts), agreement?.nowMs ?? dueMs) }
  const rows = bundle.content.settlements.some(({ outcomePort }) => outcomePort) ? await store.effects(id) : []
  const awaited = awaitedWritesOfRun(bundle.content, parts.reports, rows)
  const unsigned = awaited.length > 0 && {
    unsigned: unsignedPartOf(awaited, bundle.content.plan.steps, { effects: await store.effects(id), events: await store.events(id, 0) }),
  }
  return evidenceSchema.parse({ ...parts, ...quotes, ...unsigned, contentHash: `0x${'00'.repeat(32)}` })
}

type StoredAgreement = Awaited<ReturnType<CaseDeps['store']['agreement']>>

function baseFormatOf(isSecondGeneration: boolean, isSubstrate: boolean): Evidence['base'] {
  if (isSubstrate) return 'phat.evidence/4'
  return isSecondGeneration ? 'phat.evidence/3' : 'phat.evidence/2'
}

/** Returns the inputs of a replay that only some runs have. */
export const replayInputsOf = ({ releases }: Pick<Prepared, 'releases'>, agreement: StoredAgreement) => ({
  ...(agreement?.dueRows && { dueRows: agreement.dueRows }),
  ...(releases && { releases }),
})

/** Returns the writes whose results a run’s steps have awaited. A write without a report has a row only if it had unpaid work to report. */
export const awaitedWritesOfRun = (
  content: Pick<BundleContent, 'plan'>,
  reports: readonly { node: string }[],
  rows: readonly { step: string }[],
): string[] => awaitedWrites(content, [...reports, ...rows.map(({ step }) => ({ node: step }))])

/** Lists what became of a run’s reports. Its own transaction is left out if another one has delivered the report or taken its slot. */
export function joinSettlements<Sent extends { slot: number }>(events: readonly RunEvent[], sent: readonly Sent[]) {
  const skipped = skippedSettlements(events)
  const replacing = skipped.filter(({ status }) => status === 'final' || isSlotTaken({ code: status }))
  return [...skipped, ...sent.filter(({ slot }) => !replacing.some((one) => one.slot === slot))]
}

/** @throws {Fault} `run_unknown`, `details_cleared`. */
async function loadWholeRun({ store }: CaseDeps, id: Hex) {
  const run = await store.run(id)
  if (!run) throw await store.unknownRun(id)
  if (run.clearedMs !== null) throw detailsCleared(run)
  return run
}

/** Lists the reports that another transaction delivered, displaced or made unnecessary: a feed write before a restore, an answer or a payment. */
function skippedSettlements(events: readonly RunEvent[]) {
  const skipped = foldSkippedReports(events).map(({ slot, chain, hash, isAnswered, isRelayed }) => {
    const unneeded = isAnswered ? ALREADY_ANSWERED : WRITTEN_BEFORE_RESTORE
    return { slot, chain, status: isRelayed ? 'final' : unneeded, txHash: hash || null }
  })
  const paid = foldBatchReviews(events).flatMap(({ slot, chain, status }) =>
    status === 'not_due' ? { slot, chain, status: ALREADY_PAID, txHash: null } : [],
  )
  const taken = foldFailedDeliveries(events)
    .filter(isSlotTaken)
    .map(({ slot, chain, code }) => ({ slot, chain, status: code, txHash: null }))
  return [...skipped, ...paid, ...taken].map((settlement) => ({ ...settlement, blockNumber: null, blockHash: null }))
}

async function drawnCommittee(deps: CaseDeps, run: RunRecord, prepared: Prepared, terms: DeploymentTerms): Promise<DrawnCommittee> {
  const { store } = deps
  const { epoch, deploymentId } = run
  const { randomness, committee } = prepared
  const [{ rosterSeed, rosterSize }, seal] = await Promise.all([deps.instance(), store.epoch(epoch, randomness)])
  const policy = committeePolicyOf(terms)
  const draw =
    seal?.roster && seal.randomness === randomness
      ? drawForEpoch({ store, roster: { seed: rosterSeed, size: rosterSize } }, seal, policy, deploymentId).draw
      : undefined
  return { epoch, randomness, rosterSeed, rosterSize, policy, members: committee.members, ...(draw ? { draw } : {}) }
}
