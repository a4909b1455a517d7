import { handle } from '@/app/_server/routing/handle'
import { routes } from '@/app/_schemas'
import { listDeletedWorkflows } from '@/app/_server/workflows/deleted-workflows'

export const GET = handle(routes.listDeletedWorkflows, listDeletedWorkflows)
