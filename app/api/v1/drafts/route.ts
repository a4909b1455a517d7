import { routes } from '@/app/_schemas'
import { makeDraft } from '@/app/_server/drafts'
import { handle } from '@/app/_server/handle'

export const POST = handle(routes.makeDraft, makeDraft)
