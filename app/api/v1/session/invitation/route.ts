import { handle } from '@/app/_server/routing/handle'
import { routes } from '@/app/_schemas'
import { readInvitation } from '@/app/_server/team/sessions'

export const POST = handle(routes.readInvitation, readInvitation)
