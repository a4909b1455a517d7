import { routes } from '@/app/_schemas'
import { handle } from '@/app/_server/routing/handle'
import { listDeletedWorkflows } from '@/app/_server/workflows/deleted-workflows'

export const GET = handle(routes.listDeletedWorkflows, listDeletedWorkflows)
