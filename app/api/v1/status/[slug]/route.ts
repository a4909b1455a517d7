import { serve } from '@/app/_server/routing/handle'
import { routes } from '@/app/_schemas'
import { respondToPreflight } from '@/app/_server/status/public-reply'
import { serveStatus } from '@/app/_server/status/public-routes'

export const GET = serve(routes.getPublicStatus, serveStatus)
export const OPTIONS = respondToPreflight
