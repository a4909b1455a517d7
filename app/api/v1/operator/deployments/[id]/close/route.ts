import { routes } from '@/app/_schemas'
import { handle } from '@/app/_server/handle'
import { closeAsOperator } from '@/app/_server/operator/stops'

export const POST = handle(routes.closeAsOperator, closeAsOperator)
