import { serve } from '@/app/_server/routing/handle'
import { streams } from '@/app/_schemas'
import { downloadEvidence } from '@/app/_server/runs/evidence'

export const GET = serve(streams.runEvidence, downloadEvidence)
