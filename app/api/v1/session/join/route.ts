import { handle } from '@/app/_server/routing/handle'
import { routes } from '@/app/_schemas'
import { join } from '@/app/_server/team/sessions'

export const POST = handle(routes.join, join)
