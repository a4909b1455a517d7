import { handle } from '@/app/_server/routing/handle'
import { routes } from '@/app/_schemas'
import { closeSession, getSession, openSession } from '@/app/_server/team/sessions'

export const GET = handle(routes.getSession, getSession)
export const POST = handle(routes.openSession, openSession)
export const DELETE = handle(routes.closeSession, closeSession)
