import { handle } from '@/app/_server/routing/handle'
import { routes } from '@/app/_schemas'
import { getOwnerWork } from '@/app/_server/owners/owner-work'

export const GET = handle(routes.getOwnerWork, getOwnerWork)
