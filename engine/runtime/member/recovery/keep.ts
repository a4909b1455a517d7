/** Writes what a node keeps so that its deployments can outlive their installation. Callers pass only what they have verified. */

import { canonicalJson } from '../../../../bricks/kit'
import type { AcceptTask, MemberTask, Prepared, RecoveryContent, RecoveryRecord, StateProof } from '../../../interfaces'
import type { Agreement } from '../../../protocol/agree/agreement'
import { hashCiphertexts } from '../../../protocol/sealing/ciphertexts'
import { createLruCachePerDeps } from '../../async/lru-cache'
import { policyOfVersion } from '../../runs/policy'
import { NO_DRAW } from '../../runs/state'
import type { NodeDeps } from '../deps'
import { positionOf } from '../state-log'
import type { VerifiedTask } from '../verify-task'

/**
 * How many proposals from one state are kept. A member attests no further run from a state once a run that consumes it has been delivered,
 * so that run is among the newest.
 */
export const MAX_KEPT_PROPOSALS = 16
/** A limit for reading all of a deployment’s versions or accounts, of which pruning leaves only a few. */
export const MAX_RECORDS = 100
const MINUTE_MS = 60_000

type VersionTask = Omit<AcceptTask, 'worker'> & Pick<MemberTask, 'watermarkMs' | 'failedMs'>

const writes = createLruCachePerDeps<Promise<void>>(5_000)

function keep<Kind extends keyof RecoveryContent>(
  { deployment: { id } }: Pick<MemberTask, 'deployment'>,
  kind: Kind,
  record: RecoveryRecord<Kind>,
  { journal, clock, node }: NodeDeps,
): Promise<void> {
  const write = () => journal.keep(id, node.signer.address, kind, record, clock.nowMs())
  return writes(journal).once(`${id}/${kind}/${record.rank}/${record.name}`, write)
}

/** Keeps a deployment’s origin, terms, bundle and seals, and the watermark of its queue. */
export async function keepVersion(task: VersionTask, deps: NodeDeps): Promise<void> {
  const { signedAct, bundleText, watermarkMs, failedMs } = task
  const { transfer: _, instance = deps.node.instance, ...origin } = task.deployment
  const content = { deployment: { ...origin, instance }, signedAct, bundleText }
  await Promise.all([
    keep(task, 'version', { rank: [signedAct.act.nonce, 0], name: origin.owner, content }, deps),
    watermarkMs &&
      keep(
        task,
        'watermark',
        { rank: [Math.min(watermarkMs, Math.floor(deps.clock.nowMs())), 0], content: failedMs ? { failedMs } : {} },
        deps,
      ),
    keepSeals(task, deps),
    startCallLog(task, deps),
  ])
}

/** Keeps the time at which a recovery lost a deployment’s state, so that a later recovery searches for the same calls. */
export const keepStateLoss = (task: Pick<MemberTask, 'deployment'>, lostMs: number, deps: NodeDeps): Promise<void> =>
  keep(task, 'stateLoss', { rank: [Math.min(lostMs, Math.floor(deps.clock.nowMs())), 0], content: null }, deps)

/** Keeps the ciphertexts for all operators, if they are those that the terms name. One node can then return them. */
async function keepSeals(task: VersionTask, deps: NodeDeps): Promise<void> {
  const { act } = task.signedAct
  const content = (('terms' in act && act.terms.sealed) || []).flatMap(
    (seal) => task.ciphertexts?.find((one) => one.name === seal.name && hashCiphertexts(task.deployment.id, seal, one) === seal.hash) ?? [],
  )
  if (content.length > 0) await keep(task, 'seals', { rank: [act.nonce, content.length], content }, deps)
}

/** Records since when the node has kept calls. It lacks earlier ones, such as those of earlier operators. */
function startCallLog(task: VersionTask, deps: NodeDeps): Promise<void> {
  const { journal, node, clock } = deps
  const { id, founders } = task.deployment
  const { address } = node.signer
  return writes(journal).once(`${id}/callLog`, async () => {
    const isComplete = founders?.includes(address) && (await journal.kept(id, address, 'run', 1)).length === 0
    await keep(task, 'callLog', { rank: [0, 0], content: { sinceMs: isComplete ? 0 : clock.nowMs() } }, deps)
  })
}

/** Keeps what a run’s task shows of its deployment. Call it after the state log has accepted the task’s state. */
export async function keepRun(task: MemberTask, verified: VerifiedTask, deps: NodeDeps): Promise<void> {
  const { run, deployment, prepared } = task
  const { state, catalogue } = verified
  const hasCalls = policyOfVersion(catalogue, verified).writes.some(({ isFeed }) => !isFeed)
  const writer = hasCalls && state.proof?.kind === 'settle' ? state.proof : null
  // The call log must start before the first run is recorded.
  await keepVersion(task, deps)
  await Promise.all([
    writer && keep(task, 'stateWriter', { rank: [writer.signedAct.act.nonce, state.version], content: writer.run }, deps),
    keepAccounts({ deployment, accounts: prepared.accounts, targets: prepared.targets }, deps),
    keep(task, 'run', { rank: [Math.floor(run.dueMs / MINUTE_MS), 0], content: { dueMs: run.dueMs } }, deps),
    run.act && keep(task, 'runAct', { rank: [run.act.act.nonce, 0], content: run.act }, deps),
    keepState(task, state, deps),
  ])
}

/** Keeps a state that the state log has accepted. The empty state needs no record. */
export async function keepState(task: Pick<MemberTask, 'deployment'>, state: StateProof, deps: NodeDeps): Promise<void> {
  if (state.proof) await keep(task, 'state', { rank: [state.proof.signedAct.act.nonce, state.version], content: withoutDraw(state) }, deps)
}

/** Nothing checks a draw’s fields for named operators, so an installation could fill them until the node’s answers are too large to send. */
const withoutDraw = (state: StateProof): StateProof => ({ ...state, proof: state.proof && { ...state.proof, ...NO_DRAW } })

interface AccountsTask extends Pick<MemberTask, 'deployment'> {
  accounts: Prepared['accounts']
  targets: Readonly<Record<string, readonly { chain: string }[]>>
}

/** Keeps the deployment’s accounts on its target chains. */
export async function keepAccounts(task: AccountsTask, deps: NodeDeps): Promise<void> {
  const accounts = Object.entries(task.accounts ?? {}).filter(([chain]) => isTarget(task, chain))
  if (accounts.length === 0) return
  const kept = await deps.journal.kept(task.deployment.id, deps.node.signer.address, 'account', MAX_RECORDS)
  for (const [name, content] of accounts)
    if (canonicalJson(kept.find((record) => record.name === name)?.content ?? null) !== canonicalJson(content))
      await keep(task, 'account', { rank: [(kept[0]?.rank[0] ?? 0) + 1, 0], name, content }, deps)
}

const isTarget = ({ targets }: AccountsTask, chain: string): boolean =>
  Object.values(targets).some((list) => list.some((target) => target.chain === chain))

/** Keeps the attest request of a stateful run, from which another installation can compute the next state. */
export async function keepProposal(task: MemberTask, evaluated: VerifiedTask & { agreement: Agreement }, deps: NodeDeps): Promise<void> {
  if (policyOfVersion(evaluated.catalogue, evaluated).state === 'none') return
  const { run, signedAct, prepared } = task
  const { termsNonce, version } = positionOf(task, evaluated)
  const { targets, queue, releases } = prepared
  const content = {
    run,
    signedAct,
    targets,
    ...(queue && { queue }),
    ...(releases && { releases }),
    state: withoutDraw(evaluated.state),
    agreement: evaluated.agreement,
  }
  await keep(task, 'proposal', { rank: [termsNonce, version], name: run.id, content }, deps)
}
