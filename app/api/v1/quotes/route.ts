import { handle } from '@/app/_server/routing/handle'
import { routes } from '@/app/_schemas'
import { quote } from '@/app/_server/estimates/quotes'

export const POST = handle(routes.quote, quote)
