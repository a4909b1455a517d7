import { handle } from '@/app/_server/routing/handle'
import { routes } from '@/app/_schemas'
import { changeWorkflowRoles, getWorkflowRoles } from '@/app/_server/team/workflow-roles'

export const GET = handle(routes.getWorkflowRoles, getWorkflowRoles)
export const PUT = handle(routes.changeWorkflowRoles, changeWorkflowRoles)
