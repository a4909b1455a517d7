import { handle } from '@/app/_server/routing/handle'
import { routes } from '@/app/_schemas'
import { unpublishTemplate } from '@/app/_server/templates/publish-template'
import { getTemplate } from '@/app/_server/templates/templates'

export const GET = handle(routes.getTemplate, getTemplate)
export const DELETE = handle(routes.unpublishTemplate, unpublishTemplate)
