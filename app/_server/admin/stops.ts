import type { RouteCall, RouteReply, routes } from '@/app/_schemas'
import { installation } from '../installation'

type StopCall = RouteCall<typeof routes.pauseAsOperator>
type StopReply = RouteReply<typeof routes.pauseAsOperator>

/** Pauses a deployment without its owner’s key. */
export async function pauseAsOperator({ params: { id }, body: { reason } }: StopCall): Promise<StopReply> {
  return { id, ...(await installation().applyAdminOrder(id, { action: 'pause', reason })) }
}

/** Lifts an admin’s pause. */
export async function resumeAsOperator({
  params: { id },
  query: { catchUp },
}: RouteCall<typeof routes.resumeAsOperator>): Promise<StopReply> {
  return { id, ...(await installation().applyAdminOrder(id, { action: 'resume', catchUp })) }
}

/** Closes a deployment without its owner’s key. */
export async function closeAsOperator({ params: { id }, body: { reason } }: StopCall): Promise<StopReply> {
  return { id, ...(await installation().applyAdminOrder(id, { action: 'close', reason })) }
}
