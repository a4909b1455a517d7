import { handle } from '@/app/_server/routing/handle'
import { routes } from '@/app/_schemas'
import { checkDocumentWrites } from '@/app/_server/runs/document-writes'

export const GET = handle(routes.checkDocumentWrites, checkDocumentWrites)
