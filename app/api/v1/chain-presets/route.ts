import { handle } from '@/app/_server/routing/handle'
import { routes } from '@/app/_schemas'
import { listChainPresets } from '@/app/_server/chains/chain-settings'

export const GET = handle(routes.listChainPresets, listChainPresets)
