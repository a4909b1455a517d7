import { routes } from '@/app/_schemas'
import { handle } from '@/app/_server/handle'
import { pauseAsOperator } from '@/app/_server/operator/stops'

export const POST = handle(routes.pauseAsOperator, pauseAsOperator)
