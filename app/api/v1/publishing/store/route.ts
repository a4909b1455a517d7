import { handle } from '@/app/_server/routing/handle'
import { routes } from '@/app/_schemas'
import { deletePublishingStore, getPublishingStore, putPublishingStore } from '@/app/_server/publishing/publish'

export const GET = handle(routes.getPublishingStore, getPublishingStore)
export const PUT = handle(routes.putPublishingStore, putPublishingStore)
export const DELETE = handle(routes.deletePublishingStore, deletePublishingStore)
