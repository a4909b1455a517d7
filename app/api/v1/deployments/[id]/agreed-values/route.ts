import { handle } from '@/app/_server/routing/handle'
import { routes } from '@/app/_schemas'
import { listAgreedValues } from '@/app/_server/history/agreed-values'

export const GET = handle(routes.listAgreedValues, listAgreedValues)
