import type { Hex } from 'viem'
import type { DeploymentRecallTask, OwnerRecallTask, RecalledDeployment, RecallResult, RecallTask } from '../../../interfaces'
import { verifyRecoveryRequest } from '../../../protocol/deploy/recovery-request'
import { operatorsOf } from '../../../protocol/deploy/terms'
import { bindNonce, verifyNewestAct } from '../check-acts'
import type { NodeDeps } from '../deps'
import { storeKeyChanges } from '../key-changes'
import { refuse } from '../refuse'
import { verifyTerms } from '../verify-terms'
import { countersignCall, readCalls } from './calls'
import { keepContact, mayHaveMissedActs } from './contact'
import { newestTransfer, serveHome } from './home'
import { MAX_KEPT_PROPOSALS, MAX_RECORDS } from './keep'
import { keepCopy } from './keep-copy'
import { signCarriedState } from './sign-carried-state'

const PAGE_SIZE = 50
/** A list ends with the item that exceeds this length as JSON, which keeps an answer within the protocol’s limit. */
const MAX_LIST_LENGTH = 4_000_000

/** Handles a recall request as a node. @throws {Fault} `deployment_moved`, `task_refused`, and those of `verifyRecoveryRequest`. */
export const recallAsNode = (task: RecallTask, deps: NodeDeps): Promise<RecallResult> =>
  'request' in task ? listDeployments(task, deps) : serveHome(task, deps, () => recallDeployment(task, deps))

async function listDeployments({ request, after = '0x' }: OwnerRecallTask, deps: NodeDeps): Promise<RecallResult> {
  const { journal, clock, recover, node } = deps
  const { address } = node.signer
  await verifyRecoveryRequest(request, { instance: node.instance, nowMs: clock.nowMs(), recover })
  const deployments: RecalledDeployment[] = []
  let length = 0
  const ids = await journal.deploymentsOf(request.request.owner, address, after, PAGE_SIZE)
  for (const id of ids) {
    const found = await readDeployment(id, deps)
    // A former owner’s versions are kept until they are pruned.
    if (found?.deployment.owner !== request.request.owner) continue
    deployments.push(found)
    length += JSON.stringify(found).length
    if (length > MAX_LIST_LENGTH) return { deployments, next: id }
  }
  return { deployments, next: ids[PAGE_SIZE - 1] ?? null }
}

async function recallDeployment(task: DeploymentRecallTask, deps: NodeDeps): Promise<RecallResult> {
  const { deployment, signedAct, newestAct } = task
  const { address } = deps.node.signer
  const terms = await verifyTerms(signedAct, deployment, deps)
  if (!operatorsOf(terms)?.some((operator) => operator.address === address)) throw refuse('The terms do not name this operator.')
  await deps.node.admit({ deployment, terms })
  await verifyNewestAct(task, deps)
  await storeKeyChanges(deployment, deps)
  for (const signed of [signedAct, newestAct]) await bindNonce(deployment.id, address, signed, deps)
  // An upgrade takes effect with its first run, so that runs in progress can finish.
  if (!('terms' in newestAct.act))
    await deps.journal.see(deployment.id, address, { act: newestAct.act.nonce, terms: signedAct.act.nonce }, deps.clock.nowMs())
  await keepCopy(task, terms, deps)
  await keepContact(deployment.id, deps)
  if (task.carry) return { deployments: [], next: null, countersignature: await signCarriedState(deployment, task.carry, deps) }
  const found = await readDeployment(deployment.id, deps)
  if (found && task.calls) return { deployments: [found], next: null, callPage: await readCalls(deployment.id, task.calls.before, deps) }
  if (found && task.countersign)
    return { deployments: [], next: null, countersignature: await countersignCall(found, task.countersign, deps) }
  return { deployments: found ? [{ ...found, ...(await readState(deployment.id, deps)) }] : [], next: null }
}

async function readDeployment(id: Hex, deps: NodeDeps): Promise<RecalledDeployment | undefined> {
  const { journal } = deps
  const { address } = deps.node.signer
  const [[version], newestAct, statusAct, transfer, [runAct], [run], accounts, [seals], [watermark], [stateLoss]] = await Promise.all([
    journal.kept(id, address, 'version', 1),
    journal.newestAct(id, address),
    journal.newestAct(id, address, ['pause', 'resume', 'transfer']),
    newestTransfer(id, deps),
    journal.kept(id, address, 'runAct', 1),
    journal.kept(id, address, 'run', 1),
    journal.kept(id, address, 'account', MAX_RECORDS),
    journal.kept(id, address, 'seals', 1),
    journal.kept(id, address, 'watermark', 1),
    journal.kept(id, address, 'stateLoss', 1),
  ])
  if (!version || !newestAct) return undefined
  return {
    ...version.content,
    deployment: { ...version.content.deployment, ...(transfer && { transfer }) },
    newestAct,
    statusAct,
    ...(seals && { ciphertexts: seals.content }),
    ...(watermark && { watermarkMs: watermark.rank[0], ...watermark.content }),
    ...((await mayHaveMissedActs(id, deps)) && { mayHaveMissedActs: true }),
    ...(stateLoss && { stateLostMs: stateLoss.rank[0] }),
    runAct: runAct?.content ?? null,
    lastRunMs: run?.content.dueMs ?? null,
    accounts: Object.fromEntries(accounts.toReversed().map(({ name, content }) => [name, content])),
    state: null,
    proposals: [],
  }
}

async function readState(id: Hex, { journal, node }: NodeDeps): Promise<Pick<RecalledDeployment, 'state' | 'proposals'>> {
  const { address } = node.signer
  // The state is read last, because pruning deletes a proposal only after a newer state has been stored.
  const kept = await journal.kept(id, address, 'proposal', MAX_KEPT_PROPOSALS)
  const versions = kept.length > 0 ? await journal.kept(id, address, 'version', MAX_RECORDS) : []
  const [state] = await journal.kept(id, address, 'state', 1)
  const proposals: RecalledDeployment['proposals'] = []
  let length = 0
  for (const { rank, content } of kept) {
    if (length > MAX_LIST_LENGTH || (state && (rank[0] - state.rank[0] || rank[1] - state.rank[1]) < 0)) break
    const version = versions.find(({ rank: [nonce] }) => nonce === content.signedAct.act.nonce)
    if (!version) continue
    proposals.unshift({ ...content, bundleText: version.content.bundleText })
    length += JSON.stringify(proposals[0]).length
  }
  return { state: state?.content ?? null, proposals }
}
