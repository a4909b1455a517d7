import { routes } from '@/app/_schemas'
import { handle } from '@/app/_server/routing/handle'
import { getShare } from '@/app/_server/workflows/shares'

export const GET = handle(routes.getShare, getShare)
