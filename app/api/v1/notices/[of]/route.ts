import { handle } from '@/app/_server/routing/handle'
import { routes } from '@/app/_schemas'
import { deleteNoticePlace, putNoticePlace } from '@/app/_server/owners/notices'

export const PUT = handle(routes.putNoticePlace, putNoticePlace)
export const DELETE = handle(routes.deleteNoticePlace, deleteNoticePlace)
