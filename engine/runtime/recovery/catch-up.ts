import type { Hex } from 'viem'
import { Fault } from '../../../bricks/kit'
import type { DeploymentRecallTask, RecalledDeployment, RecalledProposal, StateProof } from '../../interfaces'
import { operatorCards } from '../../protocol/committee/committee'
import { operatorsOf, quorumOfTerms } from '../../protocol/deploy/terms'
import { stateHash } from '../../protocol/observe/witness'
import { createLruCachePerDeps } from '../async/lru-cache'
import type { RuntimeDeps } from '../deps'
import { deploymentOfTask, type LoadedVersion } from '../runs/load'
import { writerOf } from '../runs/state'
import { stateProof } from '../signer-sets/state-proof'
import { askOperators, stateUnavailableFault } from './ask-operators'
import { findNextState } from './next-state'
import { replayProposal } from './replay-proposal'
import { stateLossOfTask } from './state-loss'
import { compareStates, countReports, isOwnersAct, isSameState, type ProvedState, termsNonceOfState, verifyState } from './verify-recalled'

type Sender = Omit<DeploymentRecallTask, 'worker'>

const EMPTY: StateProof = { version: 0, values: {}, run: null, proof: null }

/** For each deployment, the version and transfer for which this process has caught up. */
const caughtUp = createLruCachePerDeps<string>(100_000)

/** Makes a deployment’s next run ask the nodes for their state again. */
export const invalidateCatchUp = ({ store }: RuntimeDeps, deployment: Hex): void => caughtUp(store).delete(deployment)

/**
 * Stores the newest state that a deployment’s operators know, if the database lacks it after a transfer or a restore. It asks them once
 * for each process, version and transfer.
 * @throws {Fault} `state_unavailable`, `state_reserved`, `chain_unreachable`.
 */
export async function catchUpState(deps: RuntimeDeps, loaded: LoadedVersion): Promise<void> {
  const { store } = deps
  const { terms, version } = loaded
  const deployment = await deploymentOfTask(deps, loaded)
  const key = `${version.n}/${deployment.transfer?.act.nonce}`
  if (caughtUp(store).get(deployment.id) === key) return
  const sender = { deployment, signedAct: version.signedAct, newestAct: (await store.newestAct(deployment.id)) ?? version.signedAct }
  // A quorum must know of a lost state before the first run, which may come before the nodes’ copies.
  const copy = { bundleText: version.bundleText, ...(await stateLossOfTask(deps, deployment)) }
  const responses = await askOperators(deps.clock, operatorCards(operatorsOf(terms) ?? []), async ({ address }) => {
    const result = await deps.nodes.recall({ ...sender, ...copy, worker: { address } })
    return result.deployments.find((one) => one.deployment.id === deployment.id) ?? []
  })
  const { n, q } = quorumOfTerms(terms)
  if (responses.results.length < q) {
    if (deployment.transfer || deps.gaps?.length) throw stateUnavailableFault(responses, n, 'returned the deployment’s state')
    // Nothing is known to be lost, and the run itself reports which operators are missing.
    return
  }
  const recalled = responses.results.flat()
  // A manual run’s id contains its nonce, so one that the database has lost must not be used again.
  for (const signed of recalled.flatMap(({ runAct }) => runAct ?? []))
    if (await isOwnersAct({ deployment, recover: deps.recover }, signed)) await store.raiseNonce(deployment.owner, signed.act.nonce + 1)
  if (await storeNewestState(deps, loaded, sender, recalled)) caughtUp(store).set(deployment.id, key)
}

/** Returns false if another process has stored a state meanwhile. The run then starts from that one. */
async function storeNewestState(deps: RuntimeDeps, loaded: LoadedVersion, sender: Sender, recalled: readonly RecalledDeployment[]) {
  const { store, recover } = deps
  const { deployment, signedAct } = sender
  const { f } = quorumOfTerms(loaded.terms)
  const row = await store.state(deployment.id)
  const writer = await writerOf(deps, deployment.id, row)
  const { stateOffset = 0 } = writer ?? {}
  const own = writer?.hasOperators ? await stateProof(deps, deployment.id, { stateVersion: row.version - stateOffset, stateOffset }) : EMPTY
  const verify = (state: StateProof) => verifyState({ deployment, recover }, state).catch(nullIfInvalid)
  const verifyAll = async (states: StateProof[]) => (await Promise.all(states.map(verify))).flatMap((state) => state ?? [])
  const byNode = await Promise.all(
    recalled.map(({ state, proposals }) => verifyAll([state ?? EMPTY, ...proposals.map((one) => one.state)])),
  )
  const reported = countReports(byNode, (state) => `${termsNonceOfState(state)}/${stateHash(state.version, state.values)}`)
  const provedOwn = await verify(own)
  // Two runs from one state can both have a proof. Only more nodes than may lie outweigh the database.
  const states = [...reported, ...(provedOwn ? [{ item: provedOwn, count: f + 0.5 }] : [])]
    .filter(({ item }) => termsNonceOfState(item) <= signedAct.act.nonce)
    .sort((a, b) => compareStates(b.item, a.item) || b.count - a.count)
  const proposals = countReports(
    recalled.map((one) => one.proposals),
    ({ state: _, ...proposal }) => JSON.stringify(proposal),
  ).map(({ item }) => item)

  const newest = await followProposals(
    deps,
    loaded.terms,
    sender,
    states.map(({ item }) => item),
    proposals,
  )
  if (!newest || (provedOwn && compareStates(newest, own) === 0 && isSameState(newest, own))) return true
  const isReset = newest.version === loaded.terms.stateFrom && termsNonceOfState(own) < signedAct.act.nonce
  if (compareStates(newest, own) < 0 && !isReset) return true
  // The database decides about its own attested runs, whose reports may never have been delivered.
  const isDisputed = (states.find(({ item }) => item === newest)?.count ?? 0) <= f && (await store.attestations(newest.run)).length > 0
  if (isDisputed) return true
  return store.saveRecoveredState(deployment.id, row.version + 1, newest)
}

/** Starts from the newest of `states` that the terms allow, and applies the proposals that count. Returns null for the empty state. */
async function followProposals(
  deps: RuntimeDeps,
  terms: LoadedVersion['terms'],
  sender: Sender,
  states: readonly ProvedState[],
  proposals: readonly RecalledProposal[],
): Promise<ProvedState | null> {
  const { deployment, newestAct } = sender
  const { nonce } = sender.signedAct.act
  const isResetPending = terms.stateFrom !== undefined && termsNonceOfState(states[0] ?? EMPTY) < nonce
  const stateAt = (version: number | undefined) => (version === 0 ? EMPTY : states.find((state) => state.version === version))
  const base = (isResetPending ? stateAt(terms.stateFrom) : undefined) ?? states[0] ?? EMPTY
  const minNonce = isResetPending && base.version === terms.stateFrom ? nonce : termsNonceOfState(base)
  const replayed = []
  for (const proposal of proposals) {
    const { act } = proposal.signedAct
    if (!('terms' in act) || act.nonce < minNonce || act.nonce > nonce) continue
    const from = (act.nonce > termsNonceOfState(base) ? stateAt(act.terms.stateFrom) : undefined) ?? base
    // A proposal that cannot be replayed is ignored. If it was delivered after all, the nodes refuse the state without it.
    replayed.push((await replayProposal(deps, deployment, proposal, from).catch(nullIfInvalid)) ?? [])
  }
  const next = await findNextState(deps, { deployment, newestAct }, replayed.flat())
  return next ? followProposals(deps, terms, sender, [next, ...states], proposals) : (states.find((one) => one === base) ?? null)
}

/** What one node has sent must not stop the others’ answers from being used. */
function nullIfInvalid(error: unknown): null {
  if (Fault.from(error).code === 'database_down') throw error
  return null
}
