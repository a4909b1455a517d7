import { handle } from '@/app/_server/routing/handle'
import { routes } from '@/app/_schemas'
import { getOwner } from '@/app/_server/owners/owners'

export const GET = handle(routes.getOwner, getOwner)
