import { handle } from '@/app/_server/routing/handle'
import { routes } from '@/app/_schemas'
import { closeOwnerSession, openOwnerSession } from '@/app/_server/access/owner-session'

export const POST = handle(routes.openOwnerSession, openOwnerSession)
export const DELETE = handle(routes.closeOwnerSession, closeOwnerSession)
