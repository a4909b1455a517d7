import { routes } from '@/app/_schemas'
import { handle } from '@/app/_server/routing/handle'
import { outlineWorkflow } from '@/app/_server/workflows/outlines'

export const GET = handle(routes.outlineWorkflow, outlineWorkflow)
