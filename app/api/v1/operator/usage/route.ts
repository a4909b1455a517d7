import { routes } from '@/app/_schemas'
import { getUsage } from '@/app/_server/operator/usage'
import { handle } from '@/app/_server/routing/handle'

export const GET = handle(routes.getUsage, getUsage)
