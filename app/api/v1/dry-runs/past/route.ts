import { routes } from '@/app/_schemas'
import { findPast } from '@/app/_server/dry-runs'
import { handle } from '@/app/_server/handle'

export const POST = handle(routes.findPast, findPast)
