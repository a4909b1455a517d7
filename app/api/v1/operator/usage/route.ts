import { routes } from '@/app/_schemas'
import { handle } from '@/app/_server/handle'
import { getUsage } from '@/app/_server/operator/usage'

export const GET = handle(routes.getUsage, getUsage)
