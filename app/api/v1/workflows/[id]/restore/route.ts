import { handle } from '@/app/_server/routing/handle'
import { routes } from '@/app/_schemas'
import { restoreWorkflow } from '@/app/_server/workflows/workflows'

export const POST = handle(routes.restoreWorkflow, restoreWorkflow)
