import { routes } from '@/app/_schemas'
import { getHealth } from '@/app/_server/monitoring/health'
import { handle } from '@/app/_server/routing/handle'

export const GET = handle(routes.getHealth, getHealth)
