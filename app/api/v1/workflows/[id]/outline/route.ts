import { handle } from '@/app/_server/routing/handle'
import { routes } from '@/app/_schemas'
import { outlineWorkflow } from '@/app/_server/workflows/outlines'

export const GET = handle(routes.outlineWorkflow, outlineWorkflow)
