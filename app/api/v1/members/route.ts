import { handle } from '@/app/_server/routing/handle'
import { routes } from '@/app/_schemas'
import { listMembers } from '@/app/_server/team/members'

export const GET = handle(routes.listMembers, listMembers)
