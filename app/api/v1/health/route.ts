import { handle } from '@/app/_server/routing/handle'
import { routes } from '@/app/_schemas'
import { getHealth } from '@/app/_server/monitoring/health'

export const GET = handle(routes.getHealth, getHealth)
