import { handle } from '@/app/_server/routing/handle'
import { routes } from '@/app/_schemas'
import { pushTransaction } from '@/app/_server/chains/chain-settings'

export const POST = handle(routes.pushTransaction, pushTransaction)
