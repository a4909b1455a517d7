import { routes } from '@/app/_schemas'
import { handle } from '@/app/_server/routing/handle'
import { openLink } from '@/app/_server/team/passes'

export const POST = handle(routes.openLink, openLink)
