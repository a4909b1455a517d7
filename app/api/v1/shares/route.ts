import { routes } from '@/app/_schemas'
import { handle } from '@/app/_server/routing/handle'
import { shareGraph } from '@/app/_server/workflows/shares'

export const POST = handle(routes.shareGraph, shareGraph)
