import { handle } from '@/app/_server/routing/handle'
import { routes } from '@/app/_schemas'
import { listReasons } from '@/app/_server/operator/reasons'

export const GET = handle(routes.listReasons, listReasons)
