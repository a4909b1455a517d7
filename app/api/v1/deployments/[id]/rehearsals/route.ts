import { handle } from '@/app/_server/routing/handle'
import { routes } from '@/app/_schemas'
import { rehearseUpgrade } from '@/app/_server/rehearsals/rehearsals'

export const POST = handle(routes.rehearseUpgrade, rehearseUpgrade)
