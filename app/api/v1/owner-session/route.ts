import { routes } from '@/app/_schemas'
import { handle } from '@/app/_server/handle'
import { closeOwnerSession, openOwnerSession } from '@/app/_server/owner-session'

export const POST = handle(routes.openOwnerSession, openOwnerSession)
export const DELETE = handle(routes.closeOwnerSession, closeOwnerSession)
