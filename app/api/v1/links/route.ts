import { handle } from '@/app/_server/routing/handle'
import { routes } from '@/app/_schemas'
import { makeLink } from '@/app/_server/team/passes'

export const POST = handle(routes.makeLink, makeLink)
