import { handle } from '@/app/_server/routing/handle'
import { routes } from '@/app/_schemas'
import { listRunPublications } from '@/app/_server/publishing/publications'
import { publishEvidence } from '@/app/_server/publishing/publish'

export const GET = handle(routes.listRunPublications, listRunPublications)
export const POST = handle(routes.publishEvidence, publishEvidence)
