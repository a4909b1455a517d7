import * as z from 'zod'
import { hexSchema } from '../../../bricks/kit/chains/hex'
import { FIELD_NAME, FORM_LIMITS } from '../../../bricks/kit/types/form-field'
import { targetSchema } from '../../workflow/graph/graph'
import { enclavePolicySchema } from './enclave-policy'

/** A deployment’s id: 32 bytes in 0x-hex. */
export const deploymentIdSchema = hexSchema(32, 'Use a 32-byte id as lower-case 0x-hex.')
/** An owner: the 32-byte account id (sr25519, ed25519, ecdsa) or the 20-byte address of an ethereum key. */
export const ownerKeySchema = z.union([
  hexSchema(32, 'Use a 32-byte account id as lower-case 0x-hex.'),
  hexSchema(20, 'Use a 20-byte address as lower-case 0x-hex.'),
])

/** How the committee is drawn. */
export const committeePolicySchema = z.strictObject({
  n: z.int().min(1).max(31),
  /** Highest confidence level admitted; 1 is best, 5 worst. */
  minConfidence: z.int().min(1).max(5),
  regions: z.array(z.string().max(40)).max(20).optional(),
})

const addressSchema = hexSchema(20, 'Use a 20-byte address as lower-case 0x-hex.')
const isAscending = (addresses: readonly string[]): boolean =>
  addresses.every((address, at) => address > (addresses[at - 1] ?? `0x${'00'.repeat(20)}`))
const ASCENDING = 'List different, non-zero addresses in ascending order.'

/** Someone who runs a node. The address is the node’s key, and the name is only a label. Wallets show both, so the name is ASCII. */
export const operatorSchema = z.strictObject({
  name: z
    .string()
    .regex(
      /^[A-Za-z0-9](?:[A-Za-z0-9 .,&'()@_-]{0,38}[A-Za-z0-9.)])?$/,
      "Use 1 to 40 ASCII letters, digits, spaces and . , & ' ( ) @ _ -, starting with a letter or digit.",
    ),
  address: addressSchema,
})

/** A committee of named operators. The list is the committee: nothing is drawn. */
export const operatorListSchema = z.strictObject({
  operators: z
    .array(operatorSchema)
    .min(1)
    .max(31)
    .refine((operators) => isAscending(operators.map(({ address }) => address)), ASCENDING),
})

/** Who runs a deployment: simulated workers that are drawn each epoch, or named operators. */
export const committeeTermsSchema = z.union([committeePolicySchema, operatorListSchema])

/** What the owner decides for one chain of a second-generation deployment. These values enter digests and addresses. */
export const chainTermsSchema = z.strictObject({
  /**
   * On an EVM chain, the address that may move the deployment’s feeds to another writer, where the zero address means nobody. On a Substrate
   * chain, the 32-byte account that may recover the deployment’s account.
   */
  controller: z.union([addressSchema, hexSchema(32, 'Use a 32-byte account id as lower-case 0x-hex.')]),
  /** The extrinsics that the deployment may send on a Substrate chain, as `Pallet.call`, in ascending order. */
  calls: z
    .array(z.string().regex(/^\w{1,64}\.\w{1,64}$/, 'Write a call as Pallet.call_name.'))
    .min(1)
    .max(64)
    .exactOptional(),
  /** Feeds store every round, instead of the last 16. */
  keepsAll: z.literal(true).exactOptional(),
  /** One contract, the feed group, writes all of the chain’s feeds from one report. The controller can freeze it. */
  group: z.literal(true).exactOptional(),
  /** Scales the gas of calls, including a feed group’s. A write to any other feed gets as much gas as it needs. */
  deliveryMultiplier: z.int().min(2).max(1_000_000).exactOptional(),
})

/** A target in signed terms. `feed` marks a contract as an existing feed that its controller moves to this deployment. */
export const termsTargetSchema = targetSchema.extend({ feed: z.literal(true).exactOptional() })

/** The most approvers that terms may name, the most key changes of a deployment, and the most earlier acts that one of them lists. */
export const APPROVER_LIMITS = { keys: 15, keyChanges: 100, earlierActs: 200 } as const

/** The keys of which `threshold` must approve every act of the owner except a pause. */
export const approversSchema = z.strictObject({
  threshold: z.int().min(1),
  keys: z.array(ownerKeySchema).min(1).max(APPROVER_LIMITS.keys).refine(isAscending, ASCENDING),
})

/** The most sealed secrets that terms may name. */
export const MAX_SEALS = 10

/** A secret that the owner has encrypted to the named operators. `hash` covers its ciphertexts, which travel beside the act. */
export const sealSchema = z.strictObject({
  name: z.string().regex(/^[A-Z][A-Z0-9_]{0,63}$/),
  hosts: z
    .array(z.string().regex(/^[!-~]{1,260}$/))
    .min(1)
    .max(20),
  hash: hexSchema(32),
})

/** What an owner decides about a deployment, apart from its bundle. */
export const deploymentTermsSchema = z.strictObject({
  bundleId: z.string().regex(/^b[a-z2-7]{20,80}$/, 'Use a CIDv1 in base32.'),
  /** Settle brick id → where it writes. */
  targets: z.record(z.string(), z.array(termsTargetSchema).min(1).max(8)),
  committee: committeeTermsSchema,
  /** Whole test PHA locked while the deployment lives. */
  stakePha: z.int().min(1).max(1_000_000_000),
  /** How long a report stays valid after it was observed. */
  validityMs: z.int().min(60_000).max(86_400_000),
  /** One entry for each target chain. Present, even if empty, exactly when the deployment uses the second generation of contracts. */
  chains: z.record(targetSchema.shape.chain, chainTermsSchema).exactOptional(),
  /** Lets the workflow’s state go back to this version once, for example after a restore. 0 is the empty state. */
  stateFrom: z.int().min(0).max(2_000_000_000).exactOptional(),
  /** Lets the named operators take over the state that simulated workers have left, once. Without it, they start from the empty state. */
  carriesState: z.literal(true).exactOptional(),
  approvers: approversSchema.exactOptional(),
  enclave: enclavePolicySchema.exactOptional(),
  sealed: z
    .array(sealSchema)
    .min(1)
    .max(MAX_SEALS)
    .refine((seals) => isAscending(seals.map(({ name }) => name)), 'List different names in ascending order.')
    .exactOptional(),
})

/** The human-readable details in an act’s signed text. An act without them uses the first text format, which shows only keys and ids. */
export const actTextSchema = z.strictObject({
  /** 3 for an act that sets second-generation terms, else 2. */
  version: z.literal([2, 3]),
  /** The deployment’s name, as the user entered it. */
  name: z.string().min(1).max(120),
  /** The owner’s address as the wallet shows it: ss58 under any prefix, or the 20-byte address. */
  address: z.string().regex(/^(?:[1-9A-HJ-NP-Za-km-z]{40,60}|0x[0-9a-fA-F]{40})$/, 'Use the address that the wallet shows.'),
})
export type ActText = z.output<typeof actTextSchema>

/** The keys of which a quorum registers a second-generation deployment’s first signer set on each chain. */
export const foundersSchema = z.array(addressSchema).min(1).max(31).refine(isAscending, ASCENDING)

const common = {
  text: actTextSchema.exactOptional(),
  instance: z.string().min(1).max(80),
  owner: ownerKeySchema,
  /** Counts the owner’s acts; each is used once. */
  nonce: z.int().min(0),
  /** When the signature expires, Unix ms. */
  expiryMs: z.int().min(0).max(8_640_000_000_000_000),
}

const termsActRefSchema = z.strictObject({ nonce: z.int().min(0), hash: hexSchema(32) })

/** Marks an upgrade that adds, changes or removes approvers, or replaces the owner. */
const keyChangeSchema = z.strictObject({
  /** The `pinOf` of the terms acts and transfers since the previous key change. No other act with an older nonce counts. */
  earlierActs: z.array(hexSchema(32)).max(APPROVER_LIMITS.earlierActs),
  /** The owner that this act’s signer replaces. */
  formerOwner: ownerKeySchema.exactOptional(),
})

/** Moves a deployment with named operators to the installation `instance`. It sets no terms, and counts as the deployment’s newest act. */
export const transferActSchema = z.strictObject({
  action: z.literal('transfer'),
  ...common,
  text: actTextSchema,
  deployment: deploymentIdSchema,
  /** 1 for the deployment’s first transfer, then one more each time. */
  move: z.int().min(1).max(2_000_000_000),
  /** The deploy or upgrade act that stays in force. See `termsActRef`. */
  termsAct: termsActRefSchema,
  status: z.enum(['running', 'paused']),
})

/**
 * Asks the committee to sign the call in `slot` of `run` again, after it has expired undelivered. With the slot -1, it retries the chain
 * event of `run`, for which no report was signed. Like `run`, it starts a run.
 */
export const retryActSchema = z.strictObject({
  action: z.literal('retry'),
  ...common,
  text: actTextSchema,
  deployment: deploymentIdSchema,
  /** With the slot -1: the scheduled time whose payment `run` has missed, and which is now to be paid. */
  paydayMs: common.expiryMs.exactOptional(),
  run: hexSchema(32),
  slot: z.int().min(-1).max(1_000_000),
  /** The owner declares that the call was not made, although another has its run’s id or its values. */
  unpaid: z.literal(true).exactOptional(),
})

/** Every act except `retry`. Evidence before format 5 holds only these. */
export const deploymentActSchema = z.discriminatedUnion('action', [
  z.strictObject({ action: z.literal('deploy'), ...common, founders: foundersSchema.exactOptional(), terms: deploymentTermsSchema }),
  z.strictObject({
    action: z.literal('upgrade'),
    ...common,
    deployment: deploymentIdSchema,
    terms: deploymentTermsSchema,
    /** The version that approvers compare this one with. It is required while there are approvers. */
    replaces: termsActRefSchema.exactOptional(),
    /** The `actHash` of the deployment’s last key change. It is required while there are approvers, and links each key change to the one before. */
    lastKeyChange: hexSchema(32).exactOptional(),
    keyChange: keyChangeSchema.exactOptional(),
  }),
  z.strictObject({ action: z.enum(['pause', 'resume', 'close', 'run']), ...common, deployment: deploymentIdSchema }),
  transferActSchema,
])

const [deployActSchema, upgradeActSchema, statusActSchema] = deploymentActSchema.options
const catchUpSchema = z.literal(true).meta({ description: 'For `resume` with a `text`: runs the chain events that the pause has missed.' })

const valuesSchema = z
  .array(z.strictObject({ name: z.string().regex(FIELD_NAME), type: z.string().max(60), value: z.string().max(FORM_LIMITS.length) }))
  .min(1)
  .max(FORM_LIMITS.fields)
  .meta({ description: 'For `run` with a `text`: each field of the deployment’s `form`, with its value.' })

/** The most ranges in a release, the most releases that are in force at once, and how long after its expiry a release may end. */
export const RELEASE_LIMITS = { ranges: 1_000, inForce: 20, durationMs: 7 * 86_400_000 } as const

const boundSchema = z.string().regex(/^-?\d{1,200}(?:\.\d{1,200})?$/, 'Use a plain decimal number, such as 35.5.')

/** Lets the values from `min` to `max` through Jump limits until `untilMs`. It starts a run if the workflow can be run manually. */
export const releaseActSchema = z.strictObject({
  action: z.literal('release'),
  ...common,
  text: actTextSchema,
  deployment: deploymentIdSchema,
  /** The nonce of the act that made the running version. The release applies to no other version. */
  termsNonce: z.int().min(0),
  ranges: z
    .array(z.strictObject({ node: z.string().max(200), name: z.string().max(1_000), min: boundSchema, max: boundSchema }))
    .min(1)
    .max(RELEASE_LIMITS.ranges),
  untilMs: common.expiryMs,
  values: valuesSchema.exactOptional(),
})

/** An action that an owner signs. `deploy` starts a deployment, `upgrade` gives it a new version, and the others only refer to it. */
export const ownerActSchema = z.discriminatedUnion('action', [
  deployActSchema,
  upgradeActSchema,
  statusActSchema.extend({ catchUp: catchUpSchema.exactOptional(), values: valuesSchema.exactOptional() }),
  transferActSchema,
  retryActSchema,
  releaseActSchema,
])

export type OwnerAct = z.output<typeof ownerActSchema>
export type DeploymentTerms = z.output<typeof deploymentTermsSchema>
export type CommitteePolicy = z.output<typeof committeePolicySchema>
export type CommitteeTerms = z.output<typeof committeeTermsSchema>
export type Approvers = z.output<typeof approversSchema>
export type Seal = z.output<typeof sealSchema>
export type Operator = z.output<typeof operatorSchema>
export type ChainTerms = z.output<typeof chainTermsSchema>
/** An act that sets terms: `deploy` or `upgrade`. */
export type TermsAct = Extract<OwnerAct, { terms: unknown }>

/** Whether an act can start a run. Such an act says nothing about the deployment’s terms or status. */
export const startsRun = ({ action }: Pick<OwnerAct, 'action'>): boolean => action === 'run' || action === 'retry' || action === 'release'

/** Whether an act starts a run with values that the owner has typed. */
export const hasValues = (act: OwnerAct | undefined): boolean => act !== undefined && 'values' in act

/** Whether an act declares a call unpaid. */
export const declaresUnpaid = (act: OwnerAct | undefined): boolean => act !== undefined && 'unpaid' in act

/** An approver’s signature over an act’s `approvalMessage`. */
export const approvalSchema = z.strictObject({ key: ownerKeySchema, signature: z.string().regex(/^0x(?:[0-9a-f]{2}){64,66}$/) })
export type Approval = z.output<typeof approvalSchema>

/** An act with the owner’s signature over its message (0x-hex), and the approvals that it needs. */
export const signedActSchema = z.strictObject({
  act: ownerActSchema,
  signature: z.string().regex(/^0x[0-9a-f]{128,134}$/),
  approvals: z.array(approvalSchema).min(1).max(APPROVER_LIMITS.keys).exactOptional(),
})
export type SignedAct = z.output<typeof signedActSchema>

/** The acts that gave a deployment its approvers and owners, oldest first. Evidence has them, so they keep their released fields. */
export const keyChangesSchema: z.ZodType<SignedAct[], z.input<typeof signedActSchema>[]> = z
  .array(signedActSchema.extend({ act: z.discriminatedUnion('action', [...deploymentActSchema.options, retryActSchema]) }))
  .min(1)
  .max(APPROVER_LIMITS.keyChanges)

export const signedTransferSchema = signedActSchema.extend({ act: transferActSchema })
/** The releases that apply to a run. */
export const signedReleasesSchema = z.array(signedActSchema.extend({ act: releaseActSchema })).max(RELEASE_LIMITS.inForce)
export type SignedRelease = z.output<typeof signedReleasesSchema>[number]
export type ReleaseAct = SignedRelease['act']
export type TransferAct = z.output<typeof transferActSchema>
export type RetryAct = z.output<typeof retryActSchema>
export type SignedTransfer = z.output<typeof signedTransferSchema>
