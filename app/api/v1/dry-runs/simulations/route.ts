import { routes } from '@/app/_schemas'
import { simulate } from '@/app/_server/dry-runs/simulations'
import { handle } from '@/app/_server/routing/handle'

export const POST = handle(routes.simulate, simulate)
