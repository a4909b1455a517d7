import { routes } from '@/app/_schemas'
import { getFeedValues } from '@/app/_server/deployments/feed-values'
import { handle } from '@/app/_server/routing/handle'

export const GET = handle(routes.getFeedValues, getFeedValues)
