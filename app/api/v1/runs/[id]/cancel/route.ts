import { routes } from '@/app/_schemas'
import { handle } from '@/app/_server/routing/handle'
import { cancelRun } from '@/app/_server/runs/run-control'

export const POST = handle(routes.cancelRun, cancelRun)
