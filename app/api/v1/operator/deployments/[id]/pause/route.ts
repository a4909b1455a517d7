import { routes } from '@/app/_schemas'
import { pauseAsOperator } from '@/app/_server/operator/stops'
import { handle } from '@/app/_server/routing/handle'

export const POST = handle(routes.pauseAsOperator, pauseAsOperator)
