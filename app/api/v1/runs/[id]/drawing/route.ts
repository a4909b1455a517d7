import { handle } from '@/app/_server/routing/handle'
import { routes } from '@/app/_schemas'
import { getRunDrawing } from '@/app/_server/deployments/drawings'

export const GET = handle(routes.getRunDrawing, getRunDrawing)
