import * as z from 'zod'
import { APPROVER_LIMITS, approvalSchema, approversSchema, CONFIRMATION_ID, HARMS, rehearsalSchema, signedActSchema } from '@/engine/core'
import { hex32, timeMs } from './ids'
import { retryPreviewSchema } from './open-items'
import { nodeClaimSchema } from './operators'

/** A proposal’s id is random, and anybody who knows it may read and approve the proposal. */
export const proposalParams = z.object({ id: z.string().regex(/^[0-9a-f]{32}$/) })

/** `POST proposals/{id}/approvals`. */
export const approvalRequestSchema = z.object({
  key: z.string().max(100).meta({ description: 'The approver, as 0x-hex or an ss58 address.' }),
  signature: z.string().toLowerCase().pipe(approvalSchema.shape.signature).meta({ description: 'Over the action’s `approvalMessage`.' }),
})

/** The id in a confirmation link. */
export const approverKeyParams = z.object({ id: z.string().regex(CONFIRMATION_ID) })

/** `GET approvers`. */
export const approverKeysQuery = z.object({
  keys: z
    .string()
    .max(APPROVER_LIMITS.keys * 100)
    .refine((text) => text.split(',').length <= APPROVER_LIMITS.keys, `List at most ${APPROVER_LIMITS.keys} keys.`)
    .meta({ description: 'Addresses, separated by commas.' }),
})

/** `POST proposals/keys/{id}`. */
export const confirmationRequestSchema = z.object({
  signature: approvalRequestSchema.shape.signature.meta({ description: 'Over the key’s `text`.' }),
})

/** A key that is named as an approver. */
export const approverKeySchema = z.object({
  key: approvalSchema.shape.key,
  isConfirmed: z.boolean().meta({ description: 'Whether the key has signed its confirmation or an approval.' }),
  url: z.string().meta({ description: 'The page on which its holder confirms it.' }),
  text: z.string().meta({ description: 'The text to sign. Check that it begins with “I confirm that I can sign”.' }),
})
export type ApproverKey = z.output<typeof approverKeySchema>

export const approverKeyListSchema = z.object({ approvers: z.array(approverKeySchema) })

/** An owner’s signed action that needs approvals. */
export const proposalSchema = z.object({
  id: proposalParams.shape.id,
  url: z.string().meta({ description: 'The page for approvers. Anybody who has this link can read the proposal.' }),
  deployment: hex32,
  name: z.string(),
  signed: signedActSchema.meta({ description: 'The action, with the approvals so far.' }),
  approvers: approversSchema,
  status: z.enum(['pending', 'approved', 'applied', 'failed', 'outdated', 'expired', 'withdrawn']).meta({
    description:
      '`approved`: it has its approvals, and is a transfer that its owner must now send, or has a `problem` that may pass. Sending an approval again tries to apply it again.',
  }),
  problem: z
    .object({ code: z.string(), message: z.string(), remedy: z.string() })
    .nullable()
    .meta({ description: 'Why an action with enough approvals has not been applied.' }),
  result: z
    .object({ version: z.int(), runId: hex32.optional() })
    .nullable()
    .meta({ description: 'Once it is applied: the version in force after the action, and the run that it started.' }),
  createdMs: timeMs,
})
export type Proposal = z.output<typeof proposalSchema>

const comparedVersionSchema = z.object({
  bundle: z.string().meta({ description: 'The bundle’s canonical text. Check it against the signed `bundleId`.' }),
})

/** `GET proposals/{id}`: a proposal with what an approver needs to judge it. */
export const proposalDetailsSchema = proposalSchema.extend({
  signedAct: signedActSchema.meta({ description: 'The deploy or upgrade action that was in force when this one was proposed.' }),
  keyChanges: z
    .array(signedActSchema)
    .meta({ description: 'The actions that had set the approvers and owners, which verify `signedAct`.' }),
  comparison: z
    .object({ before: comparedVersionSchema, after: comparedVersionSchema })
    .nullable()
    .meta({ description: 'For an upgrade that is not withdrawn: the replaced version and the new one.' }),
  consequences: z
    .array(
      z.object({
        harm: z.enum(HARMS),
        result: z.string(),
        cause: z.string(),
        needsAcceptance: z.boolean(),
        isFromInstallation: z.boolean(),
      }),
    )
    .exactOptional()
    .meta({ description: 'What an upgrade does to consumers, state and values. Ask the approver to accept each with `needsAcceptance`.' }),
  unapprovedActions: z
    .array(z.object({ atMs: timeMs, text: z.string() }))
    .exactOptional()
    .meta({
      description: 'While the proposal is open: what the owner’s key has done without approvals in the last 30 days, newest first.',
    }),
  retry: retryPreviewSchema
    .optional()
    .meta({ description: 'While the retry of a call is proposed: what it would do. No signature covers it.' }),
  currentValues: z
    .record(z.string(), z.string())
    .optional()
    .meta({ description: 'While a proposal with a form’s values is open: the numbers that they would replace. No signature covers them.' }),
  rehearsal: rehearsalSchema.nullable().meta({ description: 'The installation’s rehearsal of an upgrade. No signature covers it.' }),
  noRehearsal: z
    .object({ isPending: z.boolean(), reason: z.string() })
    .nullable()
    .meta({ description: 'Why an upgrade has no `rehearsal`.' }),
  enclaves: z.record(z.string(), nodeClaimSchema).exactOptional().meta({
    description: 'If the proposed terms have an enclave policy: each proposed operator’s newest quote by its address, unverified.',
  }),
})
export type ProposalDetails = z.output<typeof proposalDetailsSchema>

export const proposalListSchema = z.object({ proposals: z.array(proposalSchema) })

const waitingProposalSchema = proposalSchema.extend({
  title: z.string().meta({ description: 'What the proposal asks for, in a few words.' }),
  waitingFor: z.array(z.string()).meta({ description: 'The addresses of the approvers who have not signed.' }),
})
export type WaitingProposal = z.output<typeof waitingProposalSchema>
export const waitingProposalsSchema = z.object({ proposals: z.array(waitingProposalSchema) })

export const waitingProposalsQuery = z.object({
  approver: z
    .string()
    .max(100)
    .optional()
    .meta({ description: 'Only proposals that this key has yet to approve, as 0x-hex or an ss58 address.' }),
})

export const challengeQuery = z.object({
  challenge: hex32.meta({ description: '32 random bytes, which each node signs with its answer.' }),
})
