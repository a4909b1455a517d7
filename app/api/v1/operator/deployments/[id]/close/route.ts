import { routes } from '@/app/_schemas'
import { closeAsOperator } from '@/app/_server/operator/stops'
import { handle } from '@/app/_server/routing/handle'

export const POST = handle(routes.closeAsOperator, closeAsOperator)
