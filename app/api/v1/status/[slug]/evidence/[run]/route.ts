import { serve } from '@/app/_server/routing/handle'
import { streams } from '@/app/_schemas'
import { respondToPreflight } from '@/app/_server/status/public-reply'
import { serveEvidence } from '@/app/_server/status/public-routes'

export const GET = serve(streams.statusEvidence, serveEvidence)
export const OPTIONS = respondToPreflight
