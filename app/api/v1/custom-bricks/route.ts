import { handle } from '@/app/_server/routing/handle'
import { routes } from '@/app/_schemas'
import { listCustomBricks, saveCustomBrick } from '@/app/_server/custom-bricks/custom-bricks'

export const GET = handle(routes.listCustomBricks, listCustomBricks)
export const POST = handle(routes.saveCustomBrick, saveCustomBrick)
