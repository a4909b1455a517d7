import { streams } from '@/app/_schemas'
import { downloadEvidence } from '@/app/_server/evidence'
import { serve } from '@/app/_server/handle'

export const GET = serve(streams.runEvidence, downloadEvidence)
