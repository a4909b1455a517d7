import { routes } from '@/app/_schemas'
import { getTransaction } from '@/app/_server/chains/chain-reads'
import { handle } from '@/app/_server/routing/handle'

export const GET = handle(routes.getTransaction, getTransaction)
