import { handle } from '@/app/_server/routing/handle'
import { routes } from '@/app/_schemas'
import { findPast } from '@/app/_server/dry-runs/dry-runs'

export const POST = handle(routes.findPast, findPast)
