import { randomBytes } from 'node:crypto'
import { Fault } from '../../../../bricks/kit'
import type { ActProposalRecord, NewActProposal } from '../../../adapters/prisma/store'
import type { Approvers, SignedAct } from '../../../protocol/deploy/act'
import { needsApprovals } from '../../../protocol/deploy/approvers/approval'
import { checkAgainstKeys } from '../../../protocol/deploy/approvers/authorize'
import { approversOf, formerOwnerOf, type KeyChanges } from '../../../protocol/deploy/approvers/key-changes'
import type { SignedRecoveryRequest } from '../../../protocol/deploy/recovery-request'
import { actHash } from '../../../protocol/deploy/transfer'
import { maxProposalLifeMs } from '../../../protocol/deploy/verify-act'
import { mayOverdraw } from '../../../protocol/schedule/stake'
import { loadVersion } from '../../runs/load'
import { stateAfter } from '../act'
import { actOvertakenFault, actReplayedFault, admitAct, checkName, requireOwn, stakeShortFault } from '../admit-act'
import { type DeployDeps, type DeployRequest, planDeploy } from '../deploy'
import { requireManualStart } from '../manual-run'
import type { RecoveryCases } from '../recovery/recovery-cases'
import { checkRelease } from '../releases/plan-release'
import { planRetry } from '../retry-call'
import { isOpen, refuseWithdrawn, statusOf } from './proposal-status'

/**
 * The most open proposals of one proposer for one deployment. Replacements of the owner are counted separately, so that a thief’s other
 * proposals cannot crowd them out.
 */
export const MAX_OPEN_PROPOSALS = 10

/** The most withdrawn proposals of one key for one deployment that have not expired. Each keeps its nonce reserved until then. */
export const MAX_WITHDRAWN_PROPOSALS = 100

export type ProposalDeps = DeployDeps & Pick<RecoveryCases, 'checkProposedTransfer'>

/** A signed act without approvals, and what its plain request would carry besides. */
export interface ProposalRequest {
  signed: SignedAct
  proposer: string | null
  /** For an upgrade. */
  version?: Omit<DeployRequest, 'signed'> | undefined
  /** For a transfer: the request that listed the deployment. */
  recovery?: SignedRecoveryRequest | undefined
}

/** What is stored with a proposal, as JSON text. */
export interface ProposalContent extends Pick<ProposalRequest, 'version'> {
  /** The deploy or upgrade act that was in force. */
  termsAct: SignedAct
  /** The deployment’s key changes at that time. */
  keyChanges: KeyChanges
}

type Checked = Pick<NewActProposal, 'deployment' | 'name' | 'baseVersion' | 'approvers'> & Pick<ProposalContent, 'termsAct' | 'keyChanges'>

/** Checks an act as far as is possible without approvals, and stores it. Returns the id of its proposal, which may be an earlier one. */
export async function propose(deps: ProposalDeps, request: ProposalRequest): Promise<string> {
  const { store, clock } = deps
  const { signed, proposer, version } = request
  const { act } = signed
  await admitAct(deps, signed, { lifeMs: maxProposalLifeMs(act) })
  if (signed.approvals)
    throw unfitFault('A new proposal cannot have approvals.', 'Propose the action without them, and then send each one.')
  if (act.nonce > MAX_NONCE) throw unfitFault(`An action’s number can be ${MAX_NONCE} at most.`, 'Sign with the owner’s next nonce.')
  await refuseWithdrawn(deps, act)
  const listRivals = () => store.listActProposals({ owner: act.owner, nonce: act.nonce }, clock.nowMs())
  const isSame = (record: ActProposalRecord) => actHash(record.signed.act) === actHash(act)
  const isStillOpen = (record: ActProposalRecord) => isOpen(statusOf(record, clock.nowMs()))
  const earlier = (await listRivals()).find(isSame)
  if (earlier) return earlier.id
  if (await store.act(act.owner, act.nonce)) throw actReplayedFault(act)
  const { termsAct, keyChanges, ...checked } = await checkProposed(deps, request)

  return store.withTransactionLock('proposal/new', async () => {
    const rivals = await listRivals()
    const same = rivals.find(isSame)
    if (same) return same.id
    if (rivals.some((record) => record.isWithdrawn || isStillOpen(record)))
      throw new Fault('act_replayed', `The owner’s nonce ${act.nonce} is reserved by another proposal.`, {
        remedy: 'Sign again with the owner’s next nonce.',
      })
    const sharesLimit = (record: ActProposalRecord) =>
      record.proposer === proposer && Boolean(formerOwnerOf(record.signed.act)) === Boolean(formerOwnerOf(act))
    const others = await store.listActProposals({ deployment: checked.deployment }, clock.nowMs())
    if (others.filter(sharesLimit).filter(isStillOpen).length >= MAX_OPEN_PROPOSALS)
      throw new Fault('too_many_proposals', `You have ${MAX_OPEN_PROPOSALS} open proposals for this deployment, which is the limit.`, {
        remedy: 'Withdraw one of them first.',
      })
    if ((await store.countWithdrawnProposals(checked.deployment, act.owner, clock.nowMs())) >= MAX_WITHDRAWN_PROPOSALS)
      throw new Fault(
        'too_many_proposals',
        `This key has ${MAX_WITHDRAWN_PROPOSALS} withdrawn proposals for this deployment, which is the limit.`,
        {
          remedy: 'Wait until one of them expires, which takes a week at most.',
        },
      )
    const id = randomBytes(16).toString('hex')
    const content: ProposalContent = { termsAct, keyChanges, version }
    const proposal = { ...checked, id, signed, proposer, workflowId: version?.workflowId ?? null, createdMs: clock.nowMs() }
    await store.saveActProposal(proposal, JSON.stringify(content))
    // A replacement’s nonce is far above its key’s next one, so another replacement by that key would otherwise get the same nonce.
    if (formerOwnerOf(act)) await store.raiseNonce(act.owner, act.nonce + 1)
    return id
  })
}

/** Nonces are stored as 32-bit integers. */
const MAX_NONCE = 2 ** 31 - 1

async function checkProposed(deps: ProposalDeps, { signed, version, recovery }: ProposalRequest): Promise<Checked> {
  const { store } = deps
  const { act } = signed
  if (act.action === 'deploy' || !needsApprovals(act)) throw unnecessaryFault()
  if (act.action === 'transfer') {
    if (!recovery) throw unfitFault('The transfer lacks the request that listed the deployment.', 'Send that request as “recovery”.')
    const found = await deps.checkProposedTransfer({ request: recovery, signed: { ...signed, act } })
    return { ...found, deployment: act.deployment, approvers: requireApprovers(approversOf(found.keyChanges)) }
  }
  const deployment = requireOwn(await store.deployment(act.deployment), act)
  const { id, name, keyChanges } = deployment
  const approvers = requireApprovers(approversOf(keyChanges), formerOwnerOf(act) !== undefined)
  if (act.nonce < ((await store.newestAct(id))?.act.nonce ?? -1)) throw actOvertakenFault()
  const { signedAct } = (await loadVersion(deps, id, deployment.version)).version
  const checked = { deployment: id, name, approvers, baseVersion: deployment.version, termsAct: signedAct, keyChanges }
  if (act.action === 'upgrade') {
    if (!version)
      throw unfitFault('The new version lacks its workflow.', 'Send the workflow as “graph”, or keep the running version’s bundle.')
    const { change } = await planDeploy(deps, { ...version, signed })
    const { balancePha } = await store.owner(act.owner)
    if (balancePha + change.balancePha < 0 && !mayOverdraw(act.action, change.deployment.stakePha))
      throw stakeShortFault(-change.balancePha, balancePha)
    return checked
  }
  checkAgainstKeys(signed, deployment)
  checkName(act, name)
  if (act.action === 'retry') await planRetry(deps, deployment, act, deps.clock.nowMs())
  else if (act.action === 'release') await checkRelease(deps, deployment, act, deps.clock.nowMs())
  else if (act.action === 'run') await requireManualStart(deps, act)
  else stateAfter(act.action, deployment)
  return checked
}

function requireApprovers(approvers: Approvers | undefined, isReplacement = false): Approvers {
  if (approvers) return approvers
  throw isReplacement
    ? unfitFault('Only approvers can replace an owner, and the deployment has none.', 'Add approvers first.')
    : unnecessaryFault()
}

const unfitFault = (message: string, remedy: string): Fault => new Fault('act_unfit', message, { remedy })

const unnecessaryFault = (): Fault =>
  new Fault('proposal_unnecessary', 'This action needs no approvals, because it is a pause or the deployment has no approvers yet.', {
    remedy: 'Send it to the action’s own route, with an expiry within an hour.',
  })
