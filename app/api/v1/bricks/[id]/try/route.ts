import { handle } from '@/app/_server/routing/handle'
import { routes } from '@/app/_schemas'
import { tryBrick } from '@/app/_server/dry-runs/try-brick'

export const POST = handle(routes.tryBrick, tryBrick)
