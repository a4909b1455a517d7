import { handle } from '@/app/_server/routing/handle'
import { routes } from '@/app/_schemas'
import { discardPublications } from '@/app/_server/publishing/publish'

export const DELETE = handle(routes.discardPublications, discardPublications)
