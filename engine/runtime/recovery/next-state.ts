import type { MemberTask } from '../../interfaces'
import { OUTCOME_SLOT } from '../../protocol/attest/attestation'
import { effectsHash } from '../../protocol/attest/evaluate-tail'
import { isOutboxCall } from '../../protocol/delivery/rules'
import { anyJson } from '../../protocol/observe/storable'
import type { RuntimeDeps } from '../deps'
import { finalResultOf } from '../destinations/final-result'
import { deliveryOf, stateReservedFault } from '../runs/delivered'
import { hasWrite, writePoliciesOf } from '../runs/policy'
import { NO_DRAW, stateUseOf } from '../runs/state'
import { targetReaderOf } from '../runs/target-reader'
import { askOperators, isRefused, stateUnavailableFault } from './ask-operators'
import type { ReplayedProposal } from './replay-proposal'
import { type ProvedState, verifyState } from './verify-recalled'

type Sender = Pick<MemberTask, 'deployment' | 'newestAct'>

/**
 * Returns the state that one of these proposals has left, with its proof, or null if none counts. A proposal counts if its reports were
 * delivered, or if it is the newest and has none or is in the outbox. Nodes may report one run in several variants, so pass the most reported first.
 * @throws {Fault} `state_reserved`, `state_unavailable`, `chain_unreachable`.
 */
export async function findNextState(
  deps: RuntimeDeps,
  sender: Sender,
  proposals: readonly ReplayedProposal[],
): Promise<ProvedState | null> {
  const newestMs = Math.max(...proposals.map(({ agreement }) => agreement.nowMs))
  const newestRun = proposals.find(({ agreement }) => agreement.nowMs === newestMs)?.run.id
  const delivered: ReplayedProposal[] = []
  const withoutReports: ReplayedProposal[] = []
  for (const proposal of proposals) {
    const { kind, state, reports } = proposal.outcome
    if (kind === 'fail' || Object.keys(state).length === 0 || (await isRecordedHere(deps, proposal))) continue
    const isNewest = proposal.run.id === newestRun
    if (isNewest && reports.length === 0) withoutReports.push(proposal)
    else if (isNewest && isInOutbox(proposal)) delivered.push(proposal)
    else if (reports.length > 0 && (await isDelivered(deps, sender, proposal))) delivered.push(proposal)
  }
  let shortfall: Error | undefined
  for (const proposal of [...delivered, ...withoutReports]) {
    const { run, policy, outcome, state, prepared } = proposal
    if (shortfall && outcome.reports.length === 0 && delivered.length > 0) break
    const { proved, responses } = await prove(deps, sender, proposal)
    if (proved) return proved
    const { n } = prepared.committee
    // If the nodes refuse a run that delivered nothing, no quorum has ever attested it.
    const mayCount = outcome.reports.length > 0 || !isRefused(responses, n)
    if (mayCount && stateUseOf(policy, outcome, state) !== 'reusable')
      shortfall ??= stateUnavailableFault(responses, n, `signed the state that run ${run.id} has left`)
  }
  if (shortfall) throw shortfall
  return null
}

/** A call in the outbox may have been signed again by a run that left no state, so its state counts whatever the chain says of it. */
function isInOutbox({ prepared, policy, outcome }: ReplayedProposal): boolean {
  if (prepared.queue && policy.hasOutbox) return true
  return writePoliciesOf(policy, ...outcome.reports).some(
    ({ reason, isFeed }) => isOutboxCall(reason) || (prepared.queue && reason === 'queued' && !isFeed),
  )
}

/** Whether the database knows how a run ended, or has what `startingState` needs to find out. */
async function isRecordedHere({ store, gaps = [] }: RuntimeDeps, { run, outcome }: ReplayedProposal): Promise<boolean> {
  const stored = await store.run(run.id)
  if (!stored) return false
  if ((await store.attestations(run.id)).length > 0) return true
  // A run that failed here has performed no effect, so its state must not suppress the next run’s. A restored run may have gone on.
  return outcome.reports.length === 0 && !gaps.some(({ toMs }) => stored.createdMs <= toMs)
}

/** Applies the rule for this engine’s own runs. @throws {Fault} `state_reserved` while a call can still be delivered. */
async function isDelivered(deps: RuntimeDeps, { deployment }: Sender, { run, policy, outcome, prepared, state }: ReplayedProposal) {
  const runRef = { deployment: deployment.id, run: run.id }
  const isReserved = stateUseOf(policy, outcome, state) === 'reserved'
  const results: boolean[] = []
  for (const report of outcome.reports) {
    const delivery = deliveryOf(report, prepared)
    const reader = targetReaderOf(deps, delivery.chain)
    const mustWait = isReserved && hasWrite(policy, report, 'isAtMostOnce')
    const result = !reader
      ? false
      : mustWait
        ? await finalResultOf(deps, reader, runRef, delivery)
        : await reader.isDelivered(runRef, delivery)
    if (typeof result === 'string') throw stateReservedFault(run.id, delivery, result)
    results.push(result)
  }
  return results.every(Boolean) || outcome.reports.some((report, at) => results[at] && hasWrite(policy, report, 'commitsState'))
}

/** Asks a run’s operators to sign its outcome, which proves its state and delivers nothing. */
async function prove(
  { nodes, clock, recover }: RuntimeDeps,
  sender: Sender,
  { bundle, agreement, outcome, policy: _, ...request }: ReplayedProposal,
) {
  const responses = await askOperators(clock, request.prepared.committee.members, async (worker) => {
    const [signed] = await nodes.attestOutcome({ ...sender, ...request, draw: null, secrets: [], faults: null, worker }, agreement)
    if (!signed || recover(outcome.outcomeDigest, signed.signature) !== worker.address) throw new Error('It signed another outcome.')
    return { ...signed, worker: worker.address, slot: OUTCOME_SLOT }
  })
  const run = request.run.id
  const effects = effectsHash(bundle.digest, agreement.setHash)
  const proof = { run, effects, signedAct: request.signedAct, kind: outcome.kind, attestations: responses.results, ...NO_DRAW }
  const values = Object.fromEntries(Object.entries(outcome.state).map(([step, value]) => [step, anyJson.parse(value)]))
  const proved = await verifyState({ ...sender, recover }, { version: outcome.stateVersion, values, run, proof })
  return { proved, responses }
}
