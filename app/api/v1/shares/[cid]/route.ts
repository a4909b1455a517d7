import { handle } from '@/app/_server/routing/handle'
import { routes } from '@/app/_schemas'
import { getShare } from '@/app/_server/workflows/shares'

export const GET = handle(routes.getShare, getShare)
