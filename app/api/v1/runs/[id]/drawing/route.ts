import { routes } from '@/app/_schemas'
import { getRunDrawing } from '@/app/_server/drawings'
import { handle } from '@/app/_server/handle'

export const GET = handle(routes.getRunDrawing, getRunDrawing)
