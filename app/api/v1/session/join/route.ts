import { routes } from '@/app/_schemas'
import { handle } from '@/app/_server/routing/handle'
import { join } from '@/app/_server/team/sessions'

export const POST = handle(routes.join, join)
