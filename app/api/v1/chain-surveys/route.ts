import { routes } from '@/app/_schemas'
import { surveyChain } from '@/app/_server/chains/chain-settings'
import { handle } from '@/app/_server/routing/handle'

export const POST = handle(routes.surveyChain, surveyChain)
