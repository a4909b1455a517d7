import { handle } from '@/app/_server/routing/handle'
import { routes } from '@/app/_schemas'
import { deleteWorkflow, getWorkflow, saveWorkflow } from '@/app/_server/workflows/workflows'

export const GET = handle(routes.getWorkflow, getWorkflow)
export const PUT = handle(routes.saveWorkflow, saveWorkflow)
export const DELETE = handle(routes.deleteWorkflow, deleteWorkflow)
