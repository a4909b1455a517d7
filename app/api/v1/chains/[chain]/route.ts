import { handle } from '@/app/_server/routing/handle'
import { routes } from '@/app/_schemas'
import { getChainContent } from '@/app/_server/chains/chain-content'

export const GET = handle(routes.getChainContent, getChainContent)
