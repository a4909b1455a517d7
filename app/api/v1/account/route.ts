import { routes } from '@/app/_schemas'
import { handle } from '@/app/_server/routing/handle'
import { renameAccount } from '@/app/_server/team/account'

export const PUT = handle(routes.renameAccount, renameAccount)
