import { Fault } from '../../../../bricks/kit'
import type { TransferAct } from '../../../protocol/deploy/act'
import { checkAgainstKeys } from '../../../protocol/deploy/approvers/authorize'
import { type SignedRecoveryRequest, verifyRecoveryRequest } from '../../../protocol/deploy/recovery-request'
import { createLruCache } from '../../async/lru-cache'
import { type ActDeps, actReplayedFault, admitAct } from '../admit-act'
import { createMinuteCounts, restOfMinuteMs } from '../limits/minute-counts'
import { listOpenProposals, refuseWithdrawn } from '../proposals/proposal-status'
import { applyTransfer, checkSignedTransfer, checkTransfer, isNextTransfer } from './accept-transfer'
import { highestNonceOf, planTransfer, type TransferPlan } from './plan-transfer'
import { type OwnerRecall, type RecallDeps, recallOwner } from './recall-owner'
import type { RecoverableDeployment, RecoveryCases } from './recovery-cases'

/** How long transfers use the answers that listed them. Asking again for each would send every bundle once for each deployment. */
const REUSE_MS = 300_000
/** A search sends a task to every operator, and any key can sign a request, so a flood would fill the queues that runs need. */
const MAX_SEARCHES_PER_MINUTE = 30

/** Creates the use cases that bring deployments back from their operators’ nodes. */
export function createRecoveryCases(deps: ActDeps & RecallDeps): RecoveryCases {
  const { store, clock, recover } = deps
  const recalls = createLruCache<{ recall: OwnerRecall; atMs: number }>(10)
  const searches = createMinuteCounts()

  async function recallWithin(maxAgeMs: number, signed: SignedRecoveryRequest): Promise<OwnerRecall> {
    await verifyRecoveryRequest(signed, { instance: (await deps.instance()).id, nowMs: clock.nowMs(), recover })
    const { owner } = signed.request
    const earlier = recalls.get(owner)
    if (earlier && clock.monotonicMs() - earlier.atMs < maxAgeMs) return earlier.recall
    const nowMs = clock.nowMs()
    if (searches.of('all', nowMs) >= MAX_SEARCHES_PER_MINUTE) throw recoveryBusyFault(restOfMinuteMs(nowMs))
    searches.add('all', nowMs)
    const recall = await recallOwner(deps, signed)
    recalls.set(owner, { recall, atMs: clock.monotonicMs() })
    const highest = [...recall.deployments.values()].reduce((nonce, answers) => Math.max(nonce, highestNonceOf(answers)), -1)
    if (highest >= 0) await store.raiseNonce(owner, highest + 1)
    return recall
  }

  async function requirePlan(request: SignedRecoveryRequest, act: TransferAct): Promise<TransferPlan> {
    if (act.owner !== request.request.owner)
      throw new Fault('act_foreign', 'The transfer and the request have different owners.', { remedy: 'Sign both with the same account.' })
    if (await store.act(act.owner, act.nonce)) throw actReplayedFault(act)
    const plan = await planTransfer(deps, await recallWithin(REUSE_MS, request), act.deployment)
    if (plan && plan.answers.length > 0) return plan
    throw new Fault('deployment_unknown', `No node has a deployment ${act.deployment} that needs to be recovered.`, {
      remedy: 'List the deployments again. This one may be closed, or already be here.',
    })
  }

  async function findProposal(plan: TransferPlan) {
    const usable = (await listOpenProposals(deps, plan.offer.id)).filter(
      ({ signed: { act } }) => act.action === 'transfer' && isNextTransfer(plan, act),
    )
    return usable.find(({ status }) => status === 'approved') ?? usable.at(-1)
  }

  return {
    async findRecoverable(request) {
      const recall = await recallWithin(0, request)
      const deployments: RecoverableDeployment[] = []
      for (const id of [...recall.deployments.keys()].sort()) {
        const plan = await planTransfer(deps, recall, id)
        if (!plan) continue
        const problem = await checkTransfer(deps, plan).then(() => null, describeProblem)
        const proposal = await findProposal(plan)
        const { keyChanges } = plan.deployment
        deployments.push({ ...plan.offer, problem, ...(keyChanges && { keyChanges: [...keyChanges] }), ...(proposal && { proposal }) })
      }
      return { deployments, operators: recall.operators, nextNonce: (await store.owner(request.request.owner)).nextNonce }
    },
    async checkProposedTransfer({ request, signed }) {
      const plan = await requirePlan(request, signed.act)
      const { offer, deployment, existing } = plan
      checkSignedTransfer(plan, signed)
      checkAgainstKeys(signed, deployment)
      await checkTransfer(deps, plan)
      return {
        name: offer.name,
        baseVersion: existing?.version ?? 0,
        termsAct: offer.signedAct,
        keyChanges: deployment.keyChanges,
      }
    },
    async acceptTransfer({ request, signed }) {
      const { act } = signed
      await admitAct(deps, signed)
      await refuseWithdrawn(deps, act)
      for (;;) {
        const plan = await requirePlan(request, act)
        const result = await applyTransfer(deps, plan, signed).catch((error: unknown) => {
          recalls.delete(act.owner)
          throw error
        })
        if (result) return result
      }
    },
  }
}

const recoveryBusyFault = (retryAfterMs: number): Fault =>
  new Fault('recovery_busy', `The nodes have been searched ${MAX_SEARCHES_PER_MINUTE} times in this minute, which is the rate limit.`, {
    remedy: 'Try again in the next minute.',
    retry: true,
    retryAfterMs,
  })

function describeProblem(error: unknown): RecoverableDeployment['problem'] {
  if (!(error instanceof Fault)) throw error
  return { code: error.code, message: error.message, remedy: error.remedy }
}
