import { streams } from '@/app/_schemas'
import { downloadProof } from '@/app/_server/network/worker-faults'
import { serve } from '@/app/_server/routing/handle'

export const GET = serve(streams.offenceProof, downloadProof)
