import { handle } from '@/app/_server/routing/handle'
import { routes } from '@/app/_schemas'
import { changeChain, removeChain } from '@/app/_server/chains/chain-settings'

export const PUT = handle(routes.changeChain, changeChain)
export const DELETE = handle(routes.removeChain, removeChain)
