import { handle } from '@/app/_server/routing/handle'
import { routes } from '@/app/_schemas'
import { endPass } from '@/app/_server/team/passes'

export const DELETE = handle(routes.endPass, endPass)
