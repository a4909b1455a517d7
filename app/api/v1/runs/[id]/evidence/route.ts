import { streams } from '@/app/_schemas'
import { serve } from '@/app/_server/routing/handle'
import { downloadEvidence } from '@/app/_server/runs/evidence'

export const GET = serve(streams.runEvidence, downloadEvidence)
