import { handle } from '@/app/_server/routing/handle'
import { routes } from '@/app/_schemas'
import { publishTemplate } from '@/app/_server/templates/publish-template'
import { listTemplates } from '@/app/_server/templates/templates'

export const GET = handle(routes.listTemplates, listTemplates)
export const POST = handle(routes.publishTemplate, publishTemplate)
