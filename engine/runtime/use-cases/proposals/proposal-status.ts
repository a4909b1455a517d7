import type { Hex } from 'viem'
import { Fault } from '../../../../bricks/kit'
import type { ActProposalRecord } from '../../../adapters/prisma/store'
import { retryKey } from '../../../protocol/attest/retry'
import { nextAttemptKey, TRIGGER_SLOT } from '../../../protocol/chain-watch/event-retry'
import { type OwnerAct, startsRun } from '../../../protocol/deploy/act'
import { actHash } from '../../../protocol/deploy/transfer'
import { runIdOf } from '../../../protocol/observe/witness'
import { actKey } from '../../../protocol/schedule/due'
import type { CaseDeps } from '../deps'

export type ProposalStatus = 'pending' | 'approved' | 'applied' | 'failed' | 'outdated' | 'expired' | 'withdrawn'

/** A proposal as callers see it. `signed` has the approvals so far. */
export interface ProposalView
  extends Pick<
    ActProposalRecord,
    'id' | 'deployment' | 'name' | 'workflowId' | 'signed' | 'approvers' | 'proposer' | 'createdMs' | 'problem' | 'baseVersion'
  > {
  status: ProposalStatus
  /** The version in force after the applied act, and the run that it started. */
  result: { version: number; runId?: Hex } | null
}

/** The errors after which the same act would be refused again. */
const PERMANENT_CODES = new Set(['act_unfit', 'act_replayed', 'act_foreign', 'bundle_altered', 'retry_refused'])

const NOT_APPLIED = {
  code: 'proposal_unapplied',
  message: 'The action has all its approvals, but has not been applied yet.',
  remedy: 'If that does not change within a minute, send one of the approvals again.',
}

/** Derives a proposal’s status. It is not stored, so a crash cannot leave it at odds with the stored act. */
export function statusOf(record: ActProposalRecord, nowMs: number): ProposalStatus {
  const { signed, usedBy, current, problem } = record
  if (usedBy && actHash(usedBy) === actHash(signed.act)) return 'applied'
  if (record.isWithdrawn) return 'withdrawn'
  if (usedBy || (current && (current.isClosed || current.version !== record.baseVersion || current.actNonce > signed.act.nonce)))
    return 'outdated'
  if (problem && PERMANENT_CODES.has(problem.code)) return 'failed'
  if (signed.act.expiryMs <= nowMs) return 'expired'
  return record.approvals.length >= record.approvers.threshold ? 'approved' : 'pending'
}

/** Whether a proposal with this status can still be applied. */
export const isOpen = (status: ProposalStatus): boolean => status === 'pending' || status === 'approved'

/** Returns the key of the run that an act has started, if any. */
async function triggerKeyOf(store: CaseDeps['store'], deployment: Hex, act: OwnerAct): Promise<string | undefined> {
  if (!startsRun(act)) return undefined
  const manualKey = actKey(act.nonce)
  if (act.action === 'run' || (await store.run(runIdOf(deployment, manualKey)))) return manualKey
  if (act.action !== 'retry') return undefined
  const retried = act.slot === TRIGGER_SLOT ? await store.run(act.run) : null
  return retried ? nextAttemptKey(retried.triggerKey) : retryKey(act)
}

export async function viewProposal({ store, clock }: Pick<CaseDeps, 'store' | 'clock'>, record: ActProposalRecord): Promise<ProposalView> {
  const { id, deployment, name, workflowId, approvers, proposer, createdMs, baseVersion, approvals } = record
  const { act } = record.signed
  const status = statusOf(record, clock.nowMs())
  const isUnapplied = status === 'approved' && act.action !== 'transfer'
  const triggerKey = await triggerKeyOf(store, deployment, act)
  return {
    id,
    deployment,
    name,
    workflowId,
    approvers,
    proposer,
    createdMs,
    baseVersion,
    status,
    signed: { ...record.signed, ...(approvals.length > 0 && { approvals }) },
    problem: isUnapplied || status === 'failed' ? (record.problem ?? NOT_APPLIED) : null,
    result:
      status === 'applied'
        ? { version: await store.versionAfter(deployment, act.nonce), ...(triggerKey && { runId: runIdOf(deployment, triggerKey) }) }
        : null,
  }
}

/** Returns the open proposals of a deployment, or of all, oldest first. */
export async function listOpenProposals(deps: Pick<CaseDeps, 'store' | 'clock'>, deployment?: Hex): Promise<ProposalView[]> {
  const nowMs = deps.clock.nowMs()
  const records = await deps.store.listActProposals({ deployment }, nowMs)
  return Promise.all(records.filter((record) => isOpen(statusOf(record, nowMs))).map((record) => viewProposal(deps, record)))
}

/** Refuses a withdrawn act before it has an effect. The store would refuse it only when it is applied. @throws {Fault} `proposal_ended`. */
export async function refuseWithdrawn({ store, clock }: Pick<CaseDeps, 'store' | 'clock'>, act: OwnerAct): Promise<void> {
  const records = await store.listActProposals({ owner: act.owner, nonce: act.nonce }, clock.nowMs())
  if (records.some(({ isWithdrawn, signed }) => isWithdrawn && actHash(signed.act) === actHash(act))) throw endedFault('withdrawn')
}

const ENDINGS: Partial<Record<ProposalStatus, string>> = {
  applied: 'has already been applied',
  failed: 'was refused when it was applied',
  outdated: 'is outdated, because the deployment has changed since it was made',
  expired: 'has expired',
  withdrawn: 'has been withdrawn',
}

/** Builds the fault for a proposal that takes no more approvals. */
export const endedFault = (status: ProposalStatus): Fault =>
  new Fault('proposal_ended', `The proposal ${ENDINGS[status]}.`, { remedy: 'For a further change, the owner must make a new proposal.' })
