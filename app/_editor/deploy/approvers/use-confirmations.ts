import { routes } from '@/app/_client/api'
import { useQuery } from '@/app/_client/use-query'
import { type Approvers, awaitedApprovers } from '@/engine/core'
import type { ReadApprovers } from './read-approvers'

const REFRESH_MS = 3000

/** Polls which of the typed approvers have confirmed their keys. Until the installation has answered, none counts as confirmed. */
export function useConfirmations(read: ReadApprovers, running: Approvers | undefined) {
  const next = read.ok ? read.approvers : undefined
  const query = useQuery(
    routes.listApproverKeys,
    { query: { keys: next?.keys.join() ?? '' } },
    { enabled: next !== undefined, refreshMs: REFRESH_MS },
  )
  const approvers = query.state === 'ready' ? query.data.approvers : []
  const confirmed = approvers.flatMap(({ key, isConfirmed }) => (isConfirmed ? key : []))
  return { approvers, awaited: awaitedApprovers(next, running, confirmed), problem: query.state === 'failed' ? query.problem : undefined }
}
