import { routes } from '@/app/_schemas'
import { listDeletedWorkflows } from '@/app/_server/deleted-workflows'
import { handle } from '@/app/_server/handle'

export const GET = handle(routes.listDeletedWorkflows, listDeletedWorkflows)
