import { handle } from '@/app/_server/routing/handle'
import { routes } from '@/app/_schemas'
import { getBrick } from '@/app/_server/docs/bricks'

export const GET = handle(routes.getBrick, getBrick)
