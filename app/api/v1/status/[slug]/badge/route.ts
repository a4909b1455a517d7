import { serve } from '@/app/_server/routing/handle'
import { streams } from '@/app/_schemas'
import { respondToPreflight } from '@/app/_server/status/public-reply'
import { serveBadge } from '@/app/_server/status/public-routes'

export const GET = serve(streams.statusBadge, serveBadge)
export const OPTIONS = respondToPreflight
