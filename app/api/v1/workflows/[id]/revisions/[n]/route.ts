import { handle } from '@/app/_server/routing/handle'
import { routes } from '@/app/_schemas'
import { getRevision, labelRevision } from '@/app/_server/workflows/workflows'

export const GET = handle(routes.getRevision, getRevision)
export const PUT = handle(routes.labelRevision, labelRevision)
