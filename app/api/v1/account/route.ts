import { handle } from '@/app/_server/routing/handle'
import { routes } from '@/app/_schemas'
import { renameAccount } from '@/app/_server/team/account'

export const PUT = handle(routes.renameAccount, renameAccount)
