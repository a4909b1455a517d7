import { handle } from '@/app/_server/routing/handle'
import { routes } from '@/app/_schemas'
import { compileGraph } from '@/app/_server/bundles/compile'

export const POST = handle(routes.compile, compileGraph)
