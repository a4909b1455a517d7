import { handle } from '@/app/_server/routing/handle'
import { routes } from '@/app/_schemas'
import { outlineTemplate } from '@/app/_server/workflows/outlines'

export const GET = handle(routes.outlineTemplate, outlineTemplate)
