import { streams } from '@/app/_schemas'
import { serve } from '@/app/_server/handle'
import { streamOutside } from '@/app/_server/outside-requests'

export const dynamic = 'force-dynamic'

export const POST = serve(streams.dryRunRequests, streamOutside)
