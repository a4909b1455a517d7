import { handle } from '@/app/_server/routing/handle'
import { routes } from '@/app/_schemas'
import { linkWallet, unlinkWallet } from '@/app/_server/team/account'

export const PUT = handle(routes.linkWallet, linkWallet)
export const DELETE = handle(routes.unlinkWallet, unlinkWallet)
