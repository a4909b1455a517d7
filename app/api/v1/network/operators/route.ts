import { routes } from '@/app/_schemas'
import { listOperators } from '@/app/_server/network/workers'
import { handle } from '@/app/_server/routing/handle'

export const GET = handle(routes.listOperators, listOperators)
