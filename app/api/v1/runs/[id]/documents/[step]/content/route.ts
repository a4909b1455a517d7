import { handle } from '@/app/_server/routing/handle'
import { routes } from '@/app/_schemas'
import { checkDocumentContent } from '@/app/_server/runs/document-content'

export const GET = handle(routes.checkDocumentContent, checkDocumentContent)
