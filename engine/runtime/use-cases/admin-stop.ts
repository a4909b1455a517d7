import type { Hex } from 'viem'
import { Fault } from '../../../bricks/kit'
import type { DeploymentRecord } from '../../interfaces'
import { stoppedByAdmin } from '../runs/admin-stop'
import { type ActDeps, notRunning } from './admit-act'
import { missesEvents } from './checks/misses-events'
import { nextDue } from './version-start'

/** An admin’s command for a deployment. */
export type AdminOrder = { action: 'pause' | 'close'; reason: string } | { action: 'resume'; catchUp?: boolean | undefined }

type State = Pick<DeploymentRecord, 'status' | 'operatorStop'>

/** A deployment’s state after an admin’s command, and the number of runs that were cancelled. */
export interface AdminOrderResult extends State {
  cancelledRuns: number
}

/**
 * Lets an admin pause or close a deployment without the owner’s key, or lift such a pause. This needs no signature: the coordinator
 * merely stops starting runs, which it can always do. Workers still see the owner’s newest act.
 * @throws {Fault} `deployment_unknown`, `not_running`.
 */
export async function applyAdminOrder(deps: Omit<ActDeps, 'runs' | 'chainReads'>, id: Hex, order: AdminOrder): Promise<AdminOrderResult> {
  const seen = await deps.store.deployment(id)
  if (!seen) throw new Fault('deployment_unknown', `There is no deployment ${id}.`, { remedy: 'Check the list of deployments.' })
  const atMs = deps.clock.nowMs()
  const next = stateAfter(order, seen, atMs)
  const why = next.operatorStop && stoppedByAdmin(next.operatorStop)
  const outcome = await deps.store.applyStop({
    ...next,
    seen,
    atMs,
    catchUp: order.action === 'resume' && order.catchUp === true,
    missesEvents: await missesEvents(deps, seen),
    nextMs: next.status === 'running' ? await nextDue(deps, id, seen.version, atMs) : null,
    cancel: why && { code: why.code, reason: why.message, remedy: why.remedy },
  })
  if (outcome === 'stale') return applyAdminOrder(deps, id, order)
  deps.known.forget(id)
  return { ...next, cancelledRuns: outcome }
}

function stateAfter(order: AdminOrder, { status, operatorStop }: State, atMs: number): State {
  if (status === 'closed') throw notRunning('The deployment is already closed.')
  const ownerPaused = operatorStop?.ownerPaused ?? status === 'paused'
  if (order.action === 'resume') {
    if (operatorStop) return { status: ownerPaused ? 'paused' : 'running', operatorStop: null }
    if (!ownerPaused) throw notRunning('The deployment is already running.')
    throw new Fault('not_running', 'Its owner has paused the deployment.', { remedy: 'Only the owner’s signature resumes it.' })
  }
  if (order.action === 'pause' && operatorStop) throw notRunning('An admin has already paused the deployment.')
  const stopped = order.action === 'pause' ? 'paused' : 'closed'
  return { status: stopped, operatorStop: { status: stopped, reason: order.reason, atMs, ownerPaused } }
}
