import { handle } from '@/app/_server/routing/handle'
import { routes } from '@/app/_schemas'
import { getPublishing } from '@/app/_server/publishing/publications'
import { setAutoPublish } from '@/app/_server/publishing/publish'

export const GET = handle(routes.getPublishing, getPublishing)
export const PUT = handle(routes.setAutoPublish, setAutoPublish)
