import type { Hex } from 'viem'
import { Fault } from '../../../../bricks/kit'
import { type SignedRecoveryRequest, verifyRecoveryRequest } from '../../../protocol/deploy/recovery-request'
import { operatorsOf } from '../../../protocol/deploy/terms'
import { createLruCache } from '../../async/lru-cache'
import { deploymentOfTask, loadVersion } from '../../runs/load'
import { type ActDeps, actReplayedFault, admitAct } from '../admit-act'
import { applyTransfer, checkTransfer } from './accept-transfer'
import { highestNonceOf, planTransfer } from './plan-transfer'
import { type OwnerRecall, type RecallDeps, recallOwner } from './recall-owner'
import type { RecoverableDeployment, RecoveryCases } from './recovery-cases'

/** How long transfers use the answers that listed them. Asking again for each would send every bundle once for each deployment. */
const REUSE_MS = 300_000

/** Creates the use cases that bring deployments back from their operators’ nodes. */
export function createRecoveryCases(deps: ActDeps & RecallDeps): RecoveryCases {
  const { store, clock, recover } = deps
  const recalls = createLruCache<{ recall: OwnerRecall; atMs: number }>(10)

  async function recallWithin(maxAgeMs: number, signed: SignedRecoveryRequest): Promise<OwnerRecall> {
    await verifyRecoveryRequest(signed, { instance: (await deps.instance()).id, nowMs: clock.nowMs(), recover })
    const { owner } = signed.request
    const earlier = recalls.get(owner)
    if (earlier && clock.monotonicMs() - earlier.atMs < maxAgeMs) return earlier.recall
    const recall = await recallOwner(deps, signed)
    recalls.set(owner, { recall, atMs: clock.monotonicMs() })
    const highest = [...recall.deployments.values()].reduce((nonce, answers) => Math.max(nonce, highestNonceOf(answers)), -1)
    if (highest >= 0) await store.raiseNonce(owner, highest + 1)
    return recall
  }

  return {
    async findRecoverable(request) {
      const recall = await recallWithin(0, request)
      const deployments: RecoverableDeployment[] = []
      for (const id of [...recall.deployments.keys()].sort()) {
        const plan = await planTransfer(deps, recall, id)
        if (plan) deployments.push({ ...plan.offer, problem: await checkTransfer(deps, plan).then(() => null, describeProblem) })
      }
      return { deployments, operators: recall.operators, nextNonce: (await store.owner(request.request.owner)).nextNonce }
    },
    async acceptTransfer({ request, signed }) {
      const { act } = signed
      await admitAct(deps, signed)
      if (act.owner !== request.request.owner)
        throw new Fault('act_foreign', 'The transfer and the request have different owners.', {
          remedy: 'Sign both with the same account.',
        })
      for (;;) {
        if (await store.act(act.owner, act.nonce)) throw actReplayedFault(act)
        const plan = await planTransfer(deps, await recallWithin(REUSE_MS, request), act.deployment)
        if (!plan || plan.answers.length === 0)
          throw new Fault('deployment_unknown', `No node has a deployment ${act.deployment} that needs to be recovered.`, {
            remedy: 'List the deployments again. This one may be closed, or already be here.',
          })
        const result = await applyTransfer(deps, plan, signed).catch((error: unknown) => {
          recalls.delete(act.owner)
          throw error
        })
        if (result) return result
      }
    },
  }
}

function describeProblem(error: unknown): RecoverableDeployment['problem'] {
  if (!(error instanceof Fault)) throw error
  return { code: error.code, message: error.message, remedy: error.remedy }
}

/**
 * Sends a deployment’s newest act to its operators, who otherwise learn of acts only from runs. A recovery then knows that it was paused
 * or closed. It is best effort, and never rejects.
 */
export async function announceAct(deps: RecallDeps, id: Hex): Promise<void> {
  const announce = async () => {
    const [record, newestAct] = await Promise.all([deps.store.deployment(id), deps.store.newestAct(id)])
    if (!record?.founders || !newestAct) return
    const loaded = await loadVersion(deps, id, record.version)
    const task = { deployment: await deploymentOfTask(deps, loaded), signedAct: loaded.version.signedAct, newestAct }
    await Promise.allSettled((operatorsOf(loaded.terms) ?? []).map(({ address }) => deps.nodes.recall({ ...task, worker: { address } })))
  }
  await announce().catch(() => {})
}
