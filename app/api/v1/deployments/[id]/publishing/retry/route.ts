import { handle } from '@/app/_server/routing/handle'
import { routes } from '@/app/_schemas'
import { retryPublications } from '@/app/_server/publishing/publish'

export const POST = handle(routes.retryPublications, retryPublications)
