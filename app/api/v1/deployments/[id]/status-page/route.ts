import { handle } from '@/app/_server/routing/handle'
import { routes } from '@/app/_schemas'
import { getStatusPage, publishStatusPage, revokeStatusPage } from '@/app/_server/status/status-pages'

export const GET = handle(routes.getStatusPage, getStatusPage)
export const PUT = handle(routes.publishStatusPage, publishStatusPage)
export const DELETE = handle(routes.revokeStatusPage, revokeStatusPage)
