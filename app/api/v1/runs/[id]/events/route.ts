import { serve } from '@/app/_server/routing/handle'
import { streams } from '@/app/_schemas'
import { streamRun } from '@/app/_server/runs/run-events'

export const dynamic = 'force-dynamic'

export const GET = serve(streams.runEvents, streamRun)
