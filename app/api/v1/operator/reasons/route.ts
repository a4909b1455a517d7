import { routes } from '@/app/_schemas'
import { listReasons } from '@/app/_server/operator/reasons'
import { handle } from '@/app/_server/routing/handle'

export const GET = handle(routes.listReasons, listReasons)
