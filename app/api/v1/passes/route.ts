import { handle } from '@/app/_server/routing/handle'
import { routes } from '@/app/_schemas'
import { listPasses } from '@/app/_server/team/passes'

export const GET = handle(routes.listPasses, listPasses)
