import { routes } from '@/app/_schemas'
import { resumeAsOperator } from '@/app/_server/operator/stops'
import { handle } from '@/app/_server/routing/handle'

export const POST = handle(routes.resumeAsOperator, resumeAsOperator)
