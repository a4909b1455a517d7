import { handle } from '@/app/_server/routing/handle'
import { routes } from '@/app/_schemas'
import { signInByWallet } from '@/app/_server/team/sessions'

export const POST = handle(routes.signInByWallet, signInByWallet)
