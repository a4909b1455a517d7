import { handle } from '@/app/_server/routing/handle'
import { routes } from '@/app/_schemas'
import { getTransaction } from '@/app/_server/chains/chain-reads'

export const GET = handle(routes.getTransaction, getTransaction)
