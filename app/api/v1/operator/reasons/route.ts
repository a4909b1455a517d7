import { routes } from '@/app/_schemas'
import { handle } from '@/app/_server/handle'
import { listReasons } from '@/app/_server/operator/reasons'

export const GET = handle(routes.listReasons, listReasons)
