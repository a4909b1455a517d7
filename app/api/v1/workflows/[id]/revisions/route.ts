import { handle } from '@/app/_server/routing/handle'
import { routes } from '@/app/_schemas'
import { listRevisions } from '@/app/_server/workflows/workflows'

export const GET = handle(routes.listRevisions, listRevisions)
