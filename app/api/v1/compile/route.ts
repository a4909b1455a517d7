import { routes } from '@/app/_schemas'
import { compileGraph } from '@/app/_server/bundles/compile'
import { handle } from '@/app/_server/routing/handle'

export const POST = handle(routes.compile, compileGraph)
