import { handle } from '@/app/_server/routing/handle'
import { routes } from '@/app/_schemas'
import { getUsage } from '@/app/_server/operator/usage'

export const GET = handle(routes.getUsage, getUsage)
