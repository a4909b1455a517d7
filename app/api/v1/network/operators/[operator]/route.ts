import { handle } from '@/app/_server/routing/handle'
import { routes } from '@/app/_schemas'
import { getOperator } from '@/app/_server/network/workers'

export const GET = handle(routes.getOperator, getOperator)
