import type { DeploymentNotice, NoticePlace, RouteCall, RouteReply, routes } from '@/app/_schemas'
import { noticeSchema } from '@/app/_schemas'
import type { NoticeRecord } from '@/engine/server'
import { requireOwner } from '../access/owner-session'
import { installation } from '../installation'

type Of = RouteCall<typeof routes.deleteNoticePlace>['params']['of']
const deploymentOf = (of: Of) => (of === 'all' ? null : of)

/** Lists where the signed-in owner is told of trouble. */
export async function listNoticePlaces(_: unknown, request: Request): Promise<RouteReply<typeof routes.listNoticePlaces>> {
  const owner = requireOwner(request)
  return { owner, places: await installation().listPlaces(owner) }
}

/** Names a place of the signed-in owner. */
export const putNoticePlace = async (
  { params: { of }, body }: RouteCall<typeof routes.putNoticePlace>,
  request: Request,
): Promise<NoticePlace> => installation().putPlace(requireOwner(request), deploymentOf(of), body)

/** Forgets a place of the signed-in owner. */
export const deleteNoticePlace = async (
  { params: { of } }: RouteCall<typeof routes.deleteNoticePlace>,
  request: Request,
): Promise<RouteReply<typeof routes.deleteNoticePlace>> => ({
  deleted: await installation().deletePlace(requireOwner(request), deploymentOf(of)),
})

/** Notices of things that have not passed, as a deployment’s page shows them. */
export const presentNotices = (notices: readonly NoticeRecord[]): DeploymentNotice[] =>
  notices.filter(({ state }) => state === 'new' || state === 'told').map((notice) => noticeSchema.parse(notice))
