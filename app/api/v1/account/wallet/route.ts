import { routes } from '@/app/_schemas'
import { handle } from '@/app/_server/routing/handle'
import { linkWallet, unlinkWallet } from '@/app/_server/team/account'

export const PUT = handle(routes.linkWallet, linkWallet)
export const DELETE = handle(routes.unlinkWallet, unlinkWallet)
