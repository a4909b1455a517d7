import { handle } from '@/app/_server/routing/handle'
import { routes } from '@/app/_schemas'
import { pinRun, unpinRun } from '@/app/_server/runs/retention'

export const PUT = handle(routes.pinRun, pinRun)
export const DELETE = handle(routes.unpinRun, unpinRun)
