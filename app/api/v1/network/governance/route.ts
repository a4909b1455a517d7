import { handle } from '@/app/_server/routing/handle'
import { routes } from '@/app/_schemas'
import { getGovernance } from '@/app/_server/network/network'

export const GET = handle(routes.getGovernance, getGovernance)
