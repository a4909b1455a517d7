import { handle } from '@/app/_server/routing/handle'
import { routes } from '@/app/_schemas'
import { listBricks } from '@/app/_server/docs/bricks'

export const GET = handle(routes.listBricks, listBricks)
