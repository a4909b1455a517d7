import { handle } from '@/app/_server/routing/handle'
import { routes } from '@/app/_schemas'
import { publishBundle } from '@/app/_server/publishing/publish'

export const POST = handle(routes.publishBundle, publishBundle)
