import { handle } from '@/app/_server/routing/handle'
import { routes } from '@/app/_schemas'
import { createWorkflow, listWorkflows } from '@/app/_server/workflows/workflows'

export const GET = handle(routes.listWorkflows, listWorkflows)
export const POST = handle(routes.createWorkflow, createWorkflow)
