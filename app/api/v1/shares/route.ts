import { handle } from '@/app/_server/routing/handle'
import { routes } from '@/app/_schemas'
import { shareGraph } from '@/app/_server/workflows/shares'

export const POST = handle(routes.shareGraph, shareGraph)
