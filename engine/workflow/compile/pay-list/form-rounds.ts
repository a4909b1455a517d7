import type { SettleAccount } from '../../../../bricks/kit'
import { accountOf, type Content } from '../accounts'
import type { Catalogue } from '../catalogue'

/** A step that pays a list in rounds, and the field of the Form that names them. */
export interface FormRounds {
  node: string
  account: SettleAccount
  field: string
}

/** Lists the steps whose rounds the owner names. The compiler has made sure that their input comes straight from the Form. */
export const listFormRounds = (content: Content, catalogue: Catalogue): FormRounds[] =>
  content.plan.steps.flatMap(({ id, inputs }) => {
    const account = accountOf(content, catalogue, id)
    const input = account?.ids?.round?.input
    const field = input === undefined ? undefined : inputs[input]?.port
    return account && field !== undefined ? { node: id, account, field } : []
  })
