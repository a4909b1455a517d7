import { handle } from '@/app/_server/routing/handle'
import { routes } from '@/app/_schemas'
import { removeCustomBrick } from '@/app/_server/custom-bricks/custom-bricks'

export const DELETE = handle(routes.removeCustomBrick, removeCustomBrick)
