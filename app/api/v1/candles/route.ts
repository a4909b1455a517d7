import { handle } from '@/app/_server/routing/handle'
import { routes } from '@/app/_schemas'
import { listCandles } from '@/app/_server/history/candles'

export const GET = handle(routes.listCandles, listCandles)
