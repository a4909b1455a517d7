import { handle } from '@/app/_server/routing/handle'
import { routes } from '@/app/_schemas'
import { endOtherSessions } from '@/app/_server/team/account'

export const DELETE = handle(routes.endOtherSessions, endOtherSessions)
