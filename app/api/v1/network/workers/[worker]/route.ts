import { handle } from '@/app/_server/routing/handle'
import { routes } from '@/app/_schemas'
import { getNetworkWorker } from '@/app/_server/network/workers'

export const GET = handle(routes.getNetworkWorker, getNetworkWorker)
