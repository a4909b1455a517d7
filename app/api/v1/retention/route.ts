import { handle } from '@/app/_server/routing/handle'
import { routes } from '@/app/_schemas'
import { getRetention, saveRetention } from '@/app/_server/runs/retention'

export const GET = handle(routes.getRetention, getRetention)
export const PUT = handle(routes.saveRetention, saveRetention)
