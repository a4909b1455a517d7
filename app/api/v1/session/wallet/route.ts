import { routes } from '@/app/_schemas'
import { handle } from '@/app/_server/routing/handle'
import { signInByWallet } from '@/app/_server/team/sessions'

export const POST = handle(routes.signInByWallet, signInByWallet)
