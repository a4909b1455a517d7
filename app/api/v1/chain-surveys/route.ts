import { handle } from '@/app/_server/routing/handle'
import { routes } from '@/app/_schemas'
import { surveyChain } from '@/app/_server/chains/chain-settings'

export const POST = handle(routes.surveyChain, surveyChain)
