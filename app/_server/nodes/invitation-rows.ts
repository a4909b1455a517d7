import { type NodeInvitation, nodeNeedsSchema } from '@/app/_schemas'
import { withTransactionLock } from '@/engine/adapters/prisma/shared-transaction'
import { ownerKeyOf } from '@/engine/core'
import type { Prisma } from '@/prisma/client/client'
import { accessToken, tokenIdOf } from '../access/access-token'
import { database } from '../database'
import { Refusal } from '../http/problem'

export type InvitationRow = Prisma.NodeInvitationGetPayload<{ include: { pass: true } }>

/** An invitation that was made with the access token counts as withdrawn once that token has changed. */
export function stateOf({ operator, pass }: InvitationRow): NodeInvitation['state'] {
  if (operator !== null) return 'joined'
  if (pass.endedMs !== null || (pass.tokenId !== null && pass.tokenId !== tokenIdOf(accessToken() ?? ''))) return 'withdrawn'
  return Number(pass.expiresMs) > Date.now() ? 'open' : 'expired'
}

/** Converts an invitation’s row to its form in the API. */
export function toInvitation(row: InvitationRow, operators: readonly NonNullable<NodeInvitation['operator']>[] = []): NodeInvitation {
  return {
    id: row.id,
    owner: ownerKeyOf(row.owner),
    ...nodeNeedsSchema.parse(row.needs),
    state: stateOf(row),
    expiresMs: Number(row.pass.expiresMs),
    operator: operators.find(({ address }) => address === row.operator) ?? null,
  }
}

/** Runs a change in one transaction, and serializes it with the others, so that an invitation and a name are each taken only once. */
export const withInvitationLock = <Result>(change: () => Promise<Result>): Promise<Result> =>
  withTransactionLock(database(), 'node_invitation', change)

export const unusableInvitation = (detail: string, remedy = 'Ask the installation’s admin for a new invitation.'): Refusal =>
  new Refusal('node_invitation_invalid', detail, remedy)
