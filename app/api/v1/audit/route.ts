import { handle } from '@/app/_server/routing/handle'
import { routes } from '@/app/_schemas'
import { listAudit } from '@/app/_server/team/audit'

export const GET = handle(routes.listAudit, listAudit)
