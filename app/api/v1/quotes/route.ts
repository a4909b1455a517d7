import { routes } from '@/app/_schemas'
import { quote } from '@/app/_server/estimates/quotes'
import { handle } from '@/app/_server/routing/handle'

export const POST = handle(routes.quote, quote)
