import { streams } from '@/app/_schemas'
import { serve } from '@/app/_server/handle'
import { downloadProof } from '@/app/_server/worker-faults'

export const GET = serve(streams.offenceProof, downloadProof)
