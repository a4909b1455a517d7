import { handle } from '@/app/_server/routing/handle'
import { routes } from '@/app/_schemas'
import { getFeedValues } from '@/app/_server/deployments/feed-values'

export const GET = handle(routes.getFeedValues, getFeedValues)
