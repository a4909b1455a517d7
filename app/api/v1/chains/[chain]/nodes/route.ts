import { handle } from '@/app/_server/routing/handle'
import { routes } from '@/app/_schemas'
import { listChainNodes } from '@/app/_server/chains/chain-settings'

export const GET = handle(routes.listChainNodes, listChainNodes)
