import { handle } from '@/app/_server/routing/handle'
import { routes } from '@/app/_schemas'
import { changeMember, removeMember } from '@/app/_server/team/members'

export const PUT = handle(routes.changeMember, changeMember)
export const DELETE = handle(routes.removeMember, removeMember)
