import { handle } from '@/app/_server/routing/handle'
import { routes } from '@/app/_schemas'
import { getNetwork } from '@/app/_server/network/network'

export const GET = handle(routes.getNetwork, getNetwork)
