import { handle } from '@/app/_server/routing/handle'
import { routes } from '@/app/_schemas'
import { invite } from '@/app/_server/team/members'

export const POST = handle(routes.invite, invite)
