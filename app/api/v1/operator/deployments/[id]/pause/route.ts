import { handle } from '@/app/_server/routing/handle'
import { routes } from '@/app/_schemas'
import { pauseAsOperator } from '@/app/_server/operator/stops'

export const POST = handle(routes.pauseAsOperator, pauseAsOperator)
