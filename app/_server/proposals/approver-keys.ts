import type { ApproverKey } from '@/app/_schemas'
import { confirmationMessage, ownerKeyOf } from '@/engine/core'
import { approverLink } from '../deployments/proposal-view'
import type { Call, Reply } from '../http/use-case'
import { installation } from '../installation'
import { withinLinkLimit } from './link-limit'

type KeyRecord = Pick<ApproverKey, 'key' | 'isConfirmed'> & { linkId: string }

const present = ({ key, isConfirmed, linkId }: KeyRecord, request: Request): ApproverKey => ({
  key,
  isConfirmed,
  url: approverLink(linkId, request),
  text: confirmationMessage(key, linkId),
})

/** Says which keys have confirmed, and returns each one’s confirmation link. */
export async function listApproverKeys({ query }: Call<'listApproverKeys'>, request: Request): Reply<'listApproverKeys'> {
  const records = await installation().checkApproverKeys(query.keys.split(',').map(ownerKeyOf))
  return { approvers: records.map((record) => present(record, request)) }
}

/** Returns the key that a confirmation link is for. */
export async function getApproverKey({ params: { id } }: Call<'getApproverKey'>, request: Request): Reply<'getApproverKey'> {
  return present(await withinLinkLimit('read', id, request, installation().getApproverKey), request)
}

/** Stores a key’s confirmation. */
export async function confirmApproverKey(
  { params: { id }, body }: Call<'confirmApproverKey'>,
  request: Request,
): Reply<'confirmApproverKey'> {
  await withinLinkLimit('approve', id, request, installation().getApproverKey)
  return present(await installation().confirmApproverKey(id, body.signature), request)
}
