import { handle } from '@/app/_server/routing/handle'
import { routes } from '@/app/_schemas'
import { closeAsOperator } from '@/app/_server/operator/stops'

export const POST = handle(routes.closeAsOperator, closeAsOperator)
