import { serve } from '@/app/_server/routing/handle'
import { streams } from '@/app/_schemas'
import { streamOutside } from '@/app/_server/dry-runs/outside-requests'

export const dynamic = 'force-dynamic'

export const POST = serve(streams.dryRunRequests, streamOutside)
