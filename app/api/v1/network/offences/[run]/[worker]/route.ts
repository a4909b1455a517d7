import { serve } from '@/app/_server/routing/handle'
import { streams } from '@/app/_schemas'
import { downloadProof } from '@/app/_server/network/worker-faults'

export const GET = serve(streams.offenceProof, downloadProof)
