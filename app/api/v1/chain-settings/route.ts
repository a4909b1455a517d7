import { handle } from '@/app/_server/routing/handle'
import { routes } from '@/app/_schemas'
import { addChain, listChainSettings } from '@/app/_server/chains/chain-settings'

export const GET = handle(routes.listChainSettings, listChainSettings)
export const POST = handle(routes.addChain, addChain)
