import { handle } from '@/app/_server/routing/handle'
import { routes } from '@/app/_schemas'
import { makeDraft } from '@/app/_server/workflows/drafts'

export const POST = handle(routes.makeDraft, makeDraft)
