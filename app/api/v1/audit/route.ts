import { routes } from '@/app/_schemas'
import { handle } from '@/app/_server/routing/handle'
import { listAudit } from '@/app/_server/team/audit'

export const GET = handle(routes.listAudit, listAudit)
