import { routes } from '@/app/_schemas'
import { listChainPresets } from '@/app/_server/chains/chain-settings'
import { handle } from '@/app/_server/routing/handle'

export const GET = handle(routes.listChainPresets, listChainPresets)
