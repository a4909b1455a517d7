import { Fault } from '../../../bricks/kit'
import type { StateSnapshot } from '../../interfaces'
import { OUTCOME_SLOT } from '../../protocol/attest/attestation'
import { carriedOutcomeOf } from '../../protocol/attest/carried-state'
import { operatorCards } from '../../protocol/committee/committee'
import type { DeploymentTerms, SignedAct } from '../../protocol/deploy/act'
import { operatorsOf, quorumOfTerms } from '../../protocol/deploy/terms'
import type { RuntimeDeps } from '../deps'
import { deploymentOfTask, type LoadedVersion, loadSignedVersion, type SignedVersion } from '../runs/load'
import { NO_DRAW, type StateWriter } from '../runs/state'
import { askOperators, describeShortfall, isRefused, stateUnavailableFault } from './ask-operators'

/** A state of simulated workers that operators have yet to sign, with its row and the owner’s consent. */
interface PendingCarry {
  state: Pick<StateSnapshot, 'version' | 'values'>
  row: number
  signedAct: SignedAct
  terms: DeploymentTerms
}

const TOOK_OVER = 'took over the state of the simulated workers'

/** Returns the state that a version’s operators must take over before their first run, if any. The consent may be an earlier version’s. */
export async function findPendingCarry(
  deps: Pick<RuntimeDeps, 'store'>,
  loaded: SignedVersion,
  { version: row, values }: StateSnapshot,
  writer: StateWriter | null,
): Promise<PendingCarry | null> {
  if (!writer || writer.hasOperators || !operatorsOf(loaded.terms)) return null
  for (let n = loaded.version.n; n > 1; n--) {
    const { terms, version } = await loadSignedVersion(deps, loaded.deployment.id, n)
    if (terms.stateFrom === 0) break
    if (terms.carriesState) return { state: { version: row - writer.stateOffset, values }, row, signedAct: version.signedAct, terms }
  }
  return null
}

/**
 * Has a quorum of the operators sign a state, and stores it with that proof. They sign only one, so no run of the simulated workers may
 * still change it. It is idempotent.
 * @throws {Fault} `state_unavailable`.
 */
export async function carryState(deps: RuntimeDeps, loaded: LoadedVersion, { state, row, signedAct, terms }: PendingCarry): Promise<void> {
  const { store } = deps
  const deployment = await deploymentOfTask(deps, loaded)
  const current = loaded.version.signedAct
  const task = {
    deployment,
    signedAct: current,
    newestAct: (await store.newestAct(deployment.id)) ?? current,
    carry: { ...state, signedAct },
  }
  const { run, kind, digest } = carriedOutcomeOf(deployment.id, signedAct.act.nonce, state)
  const responses = await askOperators(deps.clock, operatorCards(operatorsOf(terms) ?? []), async ({ address }) => {
    const { countersignature: signature } = await deps.nodes.recall({ ...task, worker: { address } })
    if (!signature || deps.recover(digest, signature) !== address) throw new Error('It did not sign the state.')
    return { run, worker: address, slot: OUTCOME_SLOT, digest, signature }
  })
  const { n, q } = quorumOfTerms(terms)
  if (isRefused(responses, n))
    throw new Fault('state_unavailable', describeShortfall(responses, n, TOOK_OVER), {
      remedy: 'Ask those operators to check “phat node status”. If their nodes are in order, run “phat deploy FILE --state-from stored”.',
    })
  if (responses.results.length < q) throw stateUnavailableFault(responses, n, TOOK_OVER)
  const proof = { run, kind, signedAct, effects: null, attestations: responses.results, ...NO_DRAW }
  await store.saveRecoveredState(deployment.id, row + 1, { ...state, run, proof }, { hasLostRuns: false })
}
