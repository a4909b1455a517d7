import { handle } from '@/app/_server/routing/handle'
import { routes } from '@/app/_schemas'
import { getTemplate } from '@/app/_server/templates/templates'

export const GET = handle(routes.getTemplate, getTemplate)
