import { routes } from '@/app/_schemas'
import { handle } from '@/app/_server/routing/handle'
import { readInvitation } from '@/app/_server/team/sessions'

export const POST = handle(routes.readInvitation, readInvitation)
