import type { Hex } from 'viem'
import * as z from 'zod'
import type { Proposal } from '../../../../prisma/client/client'
import {
  type Approval,
  type Approvers,
  approvalSchema,
  approversSchema,
  type OwnerAct,
  ownerActSchema,
  type SignedAct,
  signedActSchema,
} from '../../../protocol/deploy/act'
import type { Database } from '../client'
import { toHex } from '../rows'

const problemSchema = z.object({ code: z.string(), message: z.string(), remedy: z.string() })

/** A signed act that waits for approvals. */
export interface NewActProposal {
  id: string
  deployment: Hex
  /** The act and its owner’s signature, without approvals. */
  signed: SignedAct
  name: string
  workflowId: string | null
  /** The deployment’s version when the act was proposed, or 0 if the deployment is not on this installation. */
  baseVersion: number
  approvers: Approvers
  /** The id of the team member who proposed it. Null for a caller without an account. */
  proposer: string | null
  createdMs: number
}

/** A stored proposal, with the facts from which its status follows. */
export interface ActProposalRecord extends NewActProposal {
  approvals: Approval[]
  /** Why the last attempt to apply the act failed. */
  problem: z.output<typeof problemSchema> | null
  isWithdrawn: boolean
  /** The deployment’s version, the nonce of its newest act and whether it is closed, as they are now. */
  current: { version: number; actNonce: number; isClosed: boolean } | null
  /** The stored act that has the proposal’s nonce. */
  usedBy: OwnerAct | null
}

/** Stores proposals. A trigger on `owner_act` keeps other acts, and their own once they are withdrawn, from using their nonces. */
export interface ProposalStore {
  /** Stores a proposal. `content` is JSON text with what else its act needs. */
  saveActProposal(proposal: NewActProposal, content: string): Promise<void>
  findActProposal(id: string): Promise<ActProposalRecord | null>
  /** Returns the matching proposals that have not expired, oldest first. The list of a deployment, or of all, leaves out the withdrawn ones. */
  listActProposals(filter: { deployment: Hex | undefined } | { owner: Hex; nonce: number }, nowMs: number): Promise<ActProposalRecord[]>
  /** Counts a key’s withdrawn proposals for a deployment that have not expired. */
  countWithdrawnProposals(deployment: Hex, owner: Hex, nowMs: number): Promise<number>
  /** Marks a proposal as withdrawn, replaces its content and deletes its rehearsal. */
  withdrawActProposal(id: string, atMs: number, content: string): Promise<void>
  /** Returns the large parts of a proposal, as JSON text. */
  proposalTexts(id: string): Promise<{ content: string; rehearsal: string | null }>
  updateActProposal(
    id: string,
    change: { approvals?: Approval[]; problem?: z.output<typeof problemSchema>; rehearsal?: string },
  ): Promise<void>
  /** Returns the version of a deployment that the act with this nonce created, or the one in force after it. */
  versionAfter(deployment: Hex, nonce: number): Promise<number>
  /** Deletes the proposals that expired before a time, and returns their number. */
  pruneActProposals(beforeMs: number): Promise<number>
}

const omit = { content: true, rehearsal: true } as const

/** Implements `ProposalStore` in Postgres. */
export function createProposalStore(db: Database): ProposalStore {
  async function toRecord(row: Omit<Proposal, keyof typeof omit>): Promise<ActProposalRecord> {
    const { id, deploymentId, ownerKey, nonce, name, workflowId, baseVersion, proposer } = row
    // The deployment is read before the act. If the proposal’s own act has changed it, that act is therefore found too.
    const current = await db.deployment.findUnique({ where: { id: deploymentId }, select: { version: true, actNonce: true, status: true } })
    const used = await db.ownerAct.findUnique({ where: { ownerKey_nonce: { ownerKey, nonce } }, select: { act: true } })
    return {
      id,
      name,
      workflowId,
      baseVersion,
      proposer,
      deployment: toHex(deploymentId),
      createdMs: Number(row.createdMs),
      signed: signedActSchema.parse(row.signed),
      approvers: approversSchema.parse(row.approvers),
      approvals: z.array(approvalSchema).parse(row.approvals),
      problem: problemSchema.nullable().parse(row.problem),
      isWithdrawn: row.withdrawnMs !== null,
      current: current && { version: current.version, actNonce: current.actNonce, isClosed: current.status === 'closed' },
      usedBy: used && ownerActSchema.parse(used.act),
    }
  }
  return {
    async saveActProposal({ deployment, ...proposal }, content) {
      const { owner, nonce, expiryMs } = proposal.signed.act
      await db.proposal.createMany({ data: [{ ...proposal, deploymentId: deployment, ownerKey: owner, nonce, expiryMs, content }] })
    },
    async findActProposal(id) {
      const row = await db.proposal.findUnique({ where: { id }, omit })
      return row && toRecord(row)
    },
    async listActProposals(filter, nowMs) {
      const matches =
        'deployment' in filter
          ? { ...(filter.deployment && { deploymentId: filter.deployment }), withdrawnMs: null }
          : { ownerKey: filter.owner, nonce: filter.nonce }
      const where = { ...matches, expiryMs: { gt: nowMs } }
      return Promise.all((await db.proposal.findMany({ where, omit, orderBy: { createdMs: 'asc' } })).map(toRecord))
    },
    countWithdrawnProposals: (deploymentId, ownerKey, nowMs) =>
      db.proposal.count({ where: { deploymentId, ownerKey, withdrawnMs: { not: null }, expiryMs: { gt: nowMs } } }),
    async withdrawActProposal(id, withdrawnMs, content) {
      await db.proposal.updateMany({ where: { id }, data: { withdrawnMs, content, rehearsal: null } })
    },
    proposalTexts: (id) => db.proposal.findUniqueOrThrow({ where: { id }, select: omit }),
    async updateActProposal(id, data) {
      await db.proposal.updateMany({ where: { id }, data })
    },
    async versionAfter(deploymentId, nonce) {
      const where = { deploymentId, signedAct: { path: ['act', 'nonce'], lte: nonce } }
      return (await db.deploymentVersion.aggregate({ where, _max: { n: true } }))._max.n ?? 0
    },
    pruneActProposals: async (beforeMs) => (await db.proposal.deleteMany({ where: { expiryMs: { lt: beforeMs } } })).count,
  }
}
