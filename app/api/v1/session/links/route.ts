import { handle } from '@/app/_server/routing/handle'
import { routes } from '@/app/_schemas'
import { openLink } from '@/app/_server/team/passes'

export const POST = handle(routes.openLink, openLink)
