import { handle } from '@/app/_server/routing/handle'
import { routes } from '@/app/_schemas'
import { simulate } from '@/app/_server/dry-runs/simulations'

export const POST = handle(routes.simulate, simulate)
