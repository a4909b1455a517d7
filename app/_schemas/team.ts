import * as z from 'zod'
import { walletChainIdSchema } from '@/engine/core'
import { timeMs } from './ids'
import { nextPage, pageQuery } from './pages'
import { roleSchema, subjectSchema } from './roles'

const id = z.string().regex(/^[a-z0-9]{8,40}$/)
const name = z
  .string()
  .trim()
  .normalize()
  .min(1)
  .max(80)
  .regex(/^[^\p{Cc}\p{Cs}\p{Bidi_Control}\u200b\u2060\ufeff]*$/u, 'Leave out control characters and invisible ones.')
const days = z.int().min(1).max(3_650)

/** The path parameters of a member, or of a pass (a session, API token, invitation or read-only link). */
export const teamParams = z.object({ id })
/** An empty success response. */
export const doneSchema = z.object({ ok: z.literal(true) })

/** A user account. `address` is that of the wallet with which the user signs in. */
export const memberSchema = z.object({ id, name: z.string(), role: roleSchema, address: z.string().nullable(), createdMs: timeMs })
export type Member = z.output<typeof memberSchema>
export const memberListSchema = z.object({ members: z.array(memberSchema) })
export const changeMemberSchema = z.object({ role: roleSchema })
export const renameSchema = z.object({ name })

/** `GET session`: the caller. */
export const whoSchema = z.object({
  kind: z.enum(['alone', 'access_token', 'member', 'guest', 'nobody']).meta({
    description: '`alone`: the installation has no access token, and so no accounts. `guest`: has read-only links only.',
  }),
  role: roleSchema.nullable(),
  member: memberSchema.nullable(),
})
export type Who = z.output<typeof whoSchema>

const address = z.string().min(1).max(100)
/**
 * `POST session/challenges`: a text for a wallet to sign. `seal` is its expiry and a MAC, which the client sends back with the signature.
 */
export const challengeRequestSchema = z.object({
  address,
  chainId: walletChainIdSchema
    .optional()
    .meta({ description: 'The current chain of an Ethereum wallet, which the text names. The default is 1.' }),
})
const sealedTextSchema = z.object({ address, text: z.string().max(1_000), seal: z.string().max(100) })
export const challengeSchema = sealedTextSchema.extend({
  site: z.string().optional().meta({ description: 'The origin that the text names.' }),
})
/** A challenge with the wallet’s signature over its text. */
export const walletProofSchema = sealedTextSchema.extend({ signature: z.string().max(200) })
export type WalletProof = z.output<typeof walletProofSchema>

const passKind = z.enum(['session', 'token', 'invitation', 'link'])
/** A pass, without its secret: a session, API token, invitation or read-only link. */
export const passSchema = z.object({
  id,
  kind: passKind,
  name: z.string(),
  holder: z.string().nullable().meta({ description: 'The member that it authenticates as.' }),
  maker: z.string().nullable(),
  role: roleSchema.nullable().meta({ description: 'The role that an invitation grants; `viewer` for a read-only token.' }),
  subject: subjectSchema.nullable(),
  current: z.boolean().meta({ description: 'Whether this request was authenticated with it.' }),
  createdMs: timeMs,
  usedMs: timeMs.nullable(),
  expiresMs: timeMs.nullable(),
})
export type Pass = z.output<typeof passSchema>
/** A new pass with its secret, which is returned only once. */
export const newPassSchema = passSchema.extend({
  secret: z.string(),
  path: z.string().nullable().meta({ description: 'The URL to open in a browser; null for a token.' }),
})
export type NewPass = z.output<typeof newPassSchema>

/** `GET passes`. */
export const passListQuery = z.object({
  kind: passKind,
  subject: subjectSchema.optional().meta({ description: 'Lists the links to this subject, whoever created them.' }),
  all: z.stringbool().default(false).meta({ description: 'Lists those of all members; for admins.' }),
  ...pageQuery,
})
export const passListSchema = z.object({ passes: z.array(passSchema), cursor: nextPage })

export const inviteSchema = z.object({ name, role: roleSchema, days: days.max(30).default(7) })
export const signInLinkSchema = z.object({
  reset: z.boolean().default(false).meta({ description: 'Revokes the member’s sessions and tokens, and unlinks the wallet.' }),
})
export const tokenRequestSchema = z.object({ name, readOnly: z.boolean().default(false), days: days.nullable().default(90) })
export const linkRequestSchema = z.object({ subject: subjectSchema, days: days.nullable().default(30) })

/** The URL fragment of an invitation or a read-only link. */
export const secretOfPassSchema = z.object({ secret: z.string().max(200) })
export const invitationSchema = z.object({ name: z.string(), role: roleSchema, maker: z.string().nullable(), isNew: z.boolean() })
export type Invitation = z.output<typeof invitationSchema>
export const joinSchema = secretOfPassSchema.extend({ name: name.optional() })
export const openedLinkSchema = z.object({ subject: subjectSchema })

const others = z.enum(['editor', 'viewer', 'none']).meta({ description: 'The max role of members who are not listed.' })
/** Who may do what with a workflow, its deployments and their runs. */
export const workflowRolesSchema = z.object({
  others,
  members: z.array(z.object({ id, name: z.string(), role: roleSchema })),
  yours: roleSchema.nullable(),
})
export type WorkflowRoles = z.output<typeof workflowRolesSchema>
/** Omitted fields keep their values. A role of null removes a member from the list. */
export const changeWorkflowRolesSchema = z.object({
  others: others.optional(),
  members: z
    .array(z.object({ id, role: roleSchema.nullable() }))
    .max(200)
    .default([]),
})

/** One act in the audit log. */
export const auditEntrySchema = z.object({
  id,
  atMs: timeMs,
  memberId: id.nullable(),
  who: z.string(),
  via: z.string().meta({ description: 'The browser or the API token.' }),
  action: z.string().meta({ description: 'The operation’s id in this document.' }),
  title: z.string(),
  subject: z.string().nullable(),
  name: z.string().meta({ description: 'The subject’s name at that time.' }),
  detail: z.string(),
  refusal: z.string().nullable().meta({ description: 'The error code, if the action was denied.' }),
  times: z.int().meta({ description: 'Saves and denials within the same ten minutes are merged into one entry.' }),
})
export type AuditEntry = z.output<typeof auditEntrySchema>
/** `GET audit`: newest first. */
export const auditQuery = z.object({
  member: id.optional(),
  subject: subjectSchema.optional(),
  search: z.string().max(200).optional(),
  limit: z.coerce.number().int().min(1).max(1_000).default(50),
  before: pageQuery.before,
})
export const auditSchema = z.object({ entries: z.array(auditEntrySchema), cursor: nextPage })
