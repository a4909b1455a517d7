import { Fault } from '../../../bricks/kit'
import { type Approval, approvalSchema } from '../../protocol/deploy/act'
import { CONFIRMATION_ID, confirmationMessage } from '../../protocol/deploy/approvers/confirmation'
import { addressOf } from '../../protocol/deploy/owner-key'
import { createClient } from '../../sdk/client'
import { EXIT } from '../command'
import { type KEY_OPTIONS, readKey } from '../deploying/read-key'
import { isLink, readProposalLink } from './proposal-link'

type Values = { [Name in keyof typeof KEY_OPTIONS]?: string } & { text: boolean; json: boolean }

/** Whether an argument is the link with which a new approver confirms a key. */
export const isConfirmationLink = (input: string): boolean => isLink(input) && CONFIRMATION_ID.test(readProposalLink(input).id)

/** `phat approve` for a confirmation link. The text is built on this machine and authorises nothing, so it is signed without asking. */
export async function confirmKey(link: string, values: Values, given: Approval | undefined): Promise<number> {
  const { url, id } = readProposalLink(link)
  // The link may come from anyone, so no API token is sent to it.
  const client = createClient({ url })
  const found = await client.getApproverKey({ params: { id } })
  const key = approvalSchema.shape.key.parse(found.key)
  const [address, text] = [addressOf(key), confirmationMessage(key, id)]
  if (values.text) {
    console.log(text)
    return EXIT.ok
  }
  const signer = values['key-file'] === undefined ? undefined : await readKey(values)
  const signed = signer ? { key: signer.owner, signature: signer.signText(text) } : given
  if (signed && signed.key !== key)
    throw new Fault('approval_invalid', `This link is for ${address}, not for ${addressOf(signed.key)}.`, {
      remedy: 'Use that key, or ask the owner for your own link. For an Ethereum key file, add --key-type ethereum.',
    })
  const { isConfirmed } = signed ? await client.confirmApproverKey({ params: { id }, body: { signature: signed.signature } }) : found
  if (values.json) console.log(JSON.stringify({ ok: true, address, isConfirmed }))
  else if (isConfirmed) console.log(`${address} is confirmed as an approver’s key. Nothing was approved.`)
  else console.log(`${text}\n\n${address} has not signed this yet. To sign it, add --key-file KEY, or --key with --signature.`)
  return EXIT.ok
}
