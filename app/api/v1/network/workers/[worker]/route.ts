import { routes } from '@/app/_schemas'
import { getNetworkWorker } from '@/app/_server/network/workers'
import { handle } from '@/app/_server/routing/handle'

export const GET = handle(routes.getNetworkWorker, getNetworkWorker)
