import * as z from 'zod'
import { hexSchema } from '../../../bricks/kit/chains/hex'
import { approversSchema, ownerActSchema, signedActSchema } from '../../protocol/deploy/act'
import { approvalMessage } from '../../protocol/deploy/approvers/approval'
import { upgradeFieldsOf } from '../../protocol/deploy/approvers/draft-upgrade'
import { actMessage } from '../../protocol/deploy/message'
import { ownerKeyOf } from '../../protocol/deploy/owner-key'
import { requireKnown } from '../../workflow/bundle/unknown-parts'

const baseSchema = z.object({
  signedAct: signedActSchema,
  keyChanges: z.array(signedActSchema).default([]),
  earlierActs: z.array(hexSchema(32)),
})

/** Implements `actMessage`. */
export const ownerText = (act: unknown): string => actMessage(requireKnown(ownerActSchema, act, 'the action'))

/** Implements `approvalMessage`. */
export const approverText = (act: unknown): string => approvalMessage(requireKnown(ownerActSchema, act, 'the action'))

/** Implements `upgradeFieldsOf`. The owner is normalised, because another spelling of its key would be taken for a new owner. */
export const upgradeFields = (base: unknown, { owner, nextNonce }: { owner: string; nextNonce: number }, terms: { approvers?: unknown }) =>
  upgradeFieldsOf(
    requireKnown(baseSchema, base, 'the running version'),
    { owner: ownerKeyOf(owner), nextNonce },
    terms.approvers === undefined ? {} : { approvers: approversSchema.parse(terms.approvers) },
  )
