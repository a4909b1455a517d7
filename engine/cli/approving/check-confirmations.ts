import { Fault } from '../../../bricks/kit'
import { addressOf, ownerKeyOf } from '../../protocol/deploy/owner-key'
import type { Client } from '../../sdk/client'
import type { Plan } from '../deploying/plan-deployment'
import { confirm } from '../terminal/confirm'

const QUESTION = 'Sign although approvers have not confirmed? Without an answer, this signs in a minute. Type yes or no: '
/** A script that was started at a terminal must finish without an answer. */
const ANSWER_TIMEOUT_MS = 60_000

/**
 * Stops a deployment whose approvers may be unable to sign: always if confirmations are required, and otherwise if the owner says so.
 * @throws {Fault} `approvers_unconfirmed`.
 */
export async function checkConfirmations(
  client: Client,
  { terms, warnings }: Plan,
  { isRequired, canAsk }: { isRequired: boolean; canAsk: boolean },
): Promise<void> {
  if (!terms.approvers) return
  const isWarned = warnings.some(({ code }) => code === 'approvers_unconfirmed')
  if (!isRequired && (!isWarned || !canAsk || (await confirm(QUESTION, ANSWER_TIMEOUT_MS)))) return
  const { approvers } = await client.listApproverKeys({ query: { keys: terms.approvers.keys.join() } })
  const links = approvers.flatMap(({ key, url, isConfirmed }) => (isConfirmed ? [] : `${url} to ${addressOf(ownerKeyOf(key))}`))
  if (isRequired && links.length === 0) return
  throw new Fault('approvers_unconfirmed', 'Nothing was signed, because approvers had not confirmed their keys.', {
    remedy: [...links.map((link) => `Send ${link}.`), 'Repeat the command once they have signed.'].join(' '),
  })
}
