import { handle } from '@/app/_server/routing/handle'
import { routes } from '@/app/_schemas'
import { listOffences } from '@/app/_server/network/network'

export const GET = handle(routes.listOffences, listOffences)
