import { channelWarning } from '@/app/_format/plain-http'
import type { DeploymentNotice, NoticePlace, RouteCall, RouteReply, routes } from '@/app/_schemas'
import { noticeSchema } from '@/app/_schemas'
import { withBasePath } from '@/app/_ui/base-path'
import { publicSubjectOf } from '@/engine/core'
import type { AlertRecord } from '@/engine/server'
import { requireOwner } from '../access/owner-session'
import { installation } from '../installation'

type AlertScope = RouteCall<typeof routes.deleteNoticePlace>['params']['of']
const deploymentOf = (of: AlertScope) => (of === 'all' ? null : of)

/** Lists the signed-in owner’s alert channels. */
export async function listNoticePlaces(_: unknown, request: Request): Promise<RouteReply<typeof routes.listNoticePlaces>> {
  const owner = await requireOwner(request)
  return { owner, places: await installation().listDestinations(owner) }
}

/** Adds or replaces an alert channel of the signed-in owner. */
export const putNoticePlace = async (
  { params: { of }, body }: RouteCall<typeof routes.putNoticePlace>,
  request: Request,
): Promise<NoticePlace> => ({
  ...(await installation().putDestination(await requireOwner(request), deploymentOf(of), body, appUrlOf(request))),
  warning: channelWarning(body),
})

/** The URL at which the caller reaches the app. Only the caller’s own alerts link to it, so a forged header misleads nobody else. */
function appUrlOf({ headers, url }: Request): string | undefined {
  const protocol = headers.get('x-forwarded-proto')?.startsWith('https') ? 'https' : 'http'
  const origin = headers.get('origin') ?? `${protocol}://${headers.get('host') ?? new URL(url).host}`
  return URL.canParse(origin) ? `${new URL(origin).origin}${withBasePath('')}` : undefined
}

/** Sets how many consecutive failed runs raise an alert on a channel of the signed-in owner. */
export const putAlertThreshold = async (
  { params: { of }, body }: RouteCall<typeof routes.putAlertThreshold>,
  request: Request,
): Promise<NoticePlace> => installation().putAlertThreshold(await requireOwner(request), deploymentOf(of), body.failures)

/** Removes an alert channel of the signed-in owner. */
export const deleteNoticePlace = async (
  { params: { of } }: RouteCall<typeof routes.deleteNoticePlace>,
  request: Request,
): Promise<RouteReply<typeof routes.deleteNoticePlace>> => ({
  deleted: await installation().deleteDestination(await requireOwner(request), deploymentOf(of)),
})

/** Formats unresolved alerts for a deployment’s page. */
export const presentAlerts = (notices: readonly AlertRecord[]): DeploymentNotice[] =>
  notices
    .filter(({ state }) => state === 'new' || state === 'told')
    .map((notice) => noticeSchema.parse({ ...notice, subject: publicSubjectOf(notice.subject) }))
