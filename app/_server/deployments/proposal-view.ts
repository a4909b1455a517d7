import type { Proposal } from '@/app/_schemas'
import { withBasePath } from '@/app/_ui/base-path'
import type { ProposalView } from '@/engine/server'
import { withoutNodeHosts } from '../access/node-hosts'
import { installation } from '../installation'

/** Returns a proposal with its link. The reply may be public, so its problem names no RPC node. */
export function presentProposal(proposal: ProposalView, request: Request): Proposal {
  const { id, deployment, name, signed, approvers, status, problem, result, createdMs } = proposal
  const link = approverLink(id, request)
  return { id, url: link, deployment, name, signed, approvers, status, problem: withoutNodeHosts(problem), result, createdMs }
}

/** Returns the URL of the approver’s page for a proposal or a key’s confirmation. */
export function approverLink(id: string, { url, headers }: Request): string {
  const protocol = headers.get('x-forwarded-proto')?.startsWith('https') ? 'https' : 'http'
  const base = installation().settings.publicUrl ?? `${protocol}://${headers.get('host') ?? new URL(url).host}`
  return `${new URL(base).origin}${withBasePath(`/approve/${id}`)}`
}
