import { routes } from '@/app/_schemas'
import { getOperator } from '@/app/_server/network/workers'
import { handle } from '@/app/_server/routing/handle'

export const GET = handle(routes.getOperator, getOperator)
