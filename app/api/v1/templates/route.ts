import { routes } from '@/app/_schemas'
import { handle } from '@/app/_server/routing/handle'
import { listTemplates } from '@/app/_server/templates/templates'

export const GET = handle(routes.listTemplates, listTemplates)
