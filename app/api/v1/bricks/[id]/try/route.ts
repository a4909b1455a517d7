import { routes } from '@/app/_schemas'
import { tryBrick } from '@/app/_server/dry-runs/try-brick'
import { handle } from '@/app/_server/routing/handle'

export const POST = handle(routes.tryBrick, tryBrick)
