import { routes } from '@/app/_schemas'
import { deleteNoticePlace, putNoticePlace } from '@/app/_server/owners/notices'
import { handle } from '@/app/_server/routing/handle'

export const PUT = handle(routes.putNoticePlace, putNoticePlace)
export const DELETE = handle(routes.deleteNoticePlace, deleteNoticePlace)
