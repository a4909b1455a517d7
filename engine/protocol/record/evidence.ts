import * as z from 'zod'
import { hexSchema } from '../../../bricks/kit/chains/hex'
import { dueRowsSchema } from '../agree/due-rows'
import { GAS_PER_FEED } from '../attest/group-call'
import type { ReportBody } from '../attest/report-digest'
import {
  anyAnchor,
  anyReceiver,
  evidenceReportSchema,
  fitsFamily,
  integerString,
  OTHER_FAMILY,
  placedReportShape,
} from '../attest/report-schema'
import { sealedDrawSchema } from '../committee/epoch-seal'
import {
  APPROVER_LIMITS,
  chainTermsSchema,
  committeePolicySchema,
  deploymentActSchema,
  deploymentIdSchema,
  deploymentTermsSchema,
  foundersSchema,
  keyChangesSchema,
  operatorSchema,
  ownerKeySchema,
  retryActSchema,
  signedActSchema,
  signedReleasesSchema,
} from '../deploy/act'
import { FEATURES } from '../deploy/features'
import { evidenceEnclaveSchema } from '../enclave/claim'
import { exchangeSchema, observationSchema, settledReadSchema } from '../observe/observation'
import { hashOf } from '../observe/witness'
import { deploymentAccountSchema } from '../polkadot/request'
import { unsignedPartSchema } from './evidence-unsigned'
import { runEndSchema } from './statuses'

/** From format 3 on, the status of a feed write that was not sent, because the run had written that feed before a restore from a backup. */
export const WRITTEN_BEFORE_RESTORE = 'written_before_restore'
/** The status of an answer that was not sent, because another transaction had answered its request. */
export const ALREADY_ANSWERED = 'already_answered'
/** The status of a Safe’s batch that was not sent, because the ids of all its items had been used. */
export const ALREADY_PAID = 'already_paid'

const values = z.record(z.string(), z.record(z.string(), z.json()))

/** Where one settle step wrote, with the committee’s set version there. */
export const evidenceTargetSchema = z.strictObject({
  chain: z.string(),
  anchor: hexSchema(20),
  receiver: hexSchema(20),
  setVersion: z.int().min(1),
  feed: z.boolean(),
  deliveryMultiplier: z.int().min(2).exactOptional(),
})

/** Converts a report’s body to its form in evidence. */
export const writeReport = ({ setVersion, observedAt, validUntil, ...report }: ReportBody): z.output<typeof evidenceReportSchema> => ({
  ...report,
  setVersion: String(setVersion),
  observedAt: String(observedAt),
  validUntil: String(validUntil),
})

// Earlier verifiers refuse a field that they do not know, so formats 1 to 6 have no protections, and formats 1 to 5 no feed group.
const protectedTerms = deploymentTermsSchema.omit({ carriesState: true })
const plainRetryAct = retryActSchema.omit({ paydayMs: true, unpaid: true })
const groupedTerms = protectedTerms.omit({ approvers: true, enclave: true, sealed: true })
const terms = groupedTerms.extend({
  chains: z.record(deploymentTermsSchema.shape.chains.unwrap().keyType, chainTermsSchema.omit({ group: true })).exactOptional(),
})
const [deployAct, protectedUpgradeAct, ...otherActs] = deploymentActSchema.options
const upgradeAct = protectedUpgradeAct.omit({ replaces: true, lastKeyChange: true, keyChange: true })
const ownerSignedSchema = signedActSchema.omit({ approvals: true })
const acts = [deployAct.extend({ terms }), upgradeAct.extend({ terms }), ...otherActs] as const
const signedDeploymentActSchema = ownerSignedSchema.extend({ act: z.discriminatedUnion('action', acts) })

const deploymentSchema = z.strictObject({
  id: deploymentIdSchema,
  name: z.string(),
  owner: ownerKeySchema,
  /** Nonce of the owner’s first act: the deployment’s id follows from it. */
  nonce: z.int().min(0),
  version: z.int().min(1),
  /** The act that made this version. */
  signedAct: signedDeploymentActSchema,
})

const drawnCommitteeSchema = z.strictObject({
  epoch: z.int(),
  randomness: hexSchema(32),
  rosterSeed: z.string(),
  rosterSize: z.int(),
  policy: committeePolicySchema,
  members: z.array(
    z.strictObject({
      index: z.int(),
      address: hexSchema(20),
      city: z.string(),
      region: z.string(),
      stakePha: z.number(),
      confidence: z.int(),
    }),
  ),
  /**
   * The roster and randomness as the registrars signed them, and the members’ entries with their proof. Absent for epochs from before
   * rosters were signed.
   */
  draw: sealedDrawSchema.exactOptional(),
})

/** Format 2 says which bundle each worker ran, and how the committee was drawn from a sealed roster. A run without either has format 1. */
const firstGenerationSchema = z.strictObject({
  format: z.enum(['phat.evidence/1', 'phat.evidence/2']),
  bundle: z.strictObject({ id: z.string(), text: z.string() }),
  deployment: deploymentSchema,
  run: z.strictObject({
    id: hexSchema(32),
    number: z.int().min(1),
    triggerKey: z.string(),
    dueMs: z.int(),
    input: z.json(),
    /** For a manual run: the owner’s signed act. */
    act: signedDeploymentActSchema.nullable(),
    end: runEndSchema.nullable(),
    /** Its last line may state the runtimes: see `splitRuntimes`. */
    reason: z.string(),
  }),
  committee: drawnCommitteeSchema,
  targets: z.record(z.string(), z.array(evidenceTargetSchema)),
  /** The state snapshot that every member started from; version 0 is empty. */
  state: z.strictObject({ version: z.int().min(0), values: z.record(z.string(), z.json()) }),
  /** One per member that answered, in ascending order of address. */
  observations: z.array(z.strictObject({ observation: observationSchema, exchanges: z.array(exchangeSchema) })),
  /** Null if the run was refused, or ended before the agreement. */
  agreement: z
    .strictObject({
      setHash: hexSchema(32),
      nowMs: z.int(),
      members: z.array(hexSchema(20)),
      values,
      settled: z.record(z.string(), settledReadSchema),
    })
    .nullable(),
  /** What the members attested, per slot. */
  reports: z.array(
    z.strictObject({
      slot: z.int(),
      node: z.string(),
      chain: z.string(),
      anchor: hexSchema(20),
      payload: hexSchema(),
      report: evidenceReportSchema,
      digest: hexSchema(32),
    }),
  ),
  attestations: z.array(z.strictObject({ worker: hexSchema(20), slot: z.int().min(-1), digest: hexSchema(32), signature: hexSchema(65) })),
  settlements: z.array(
    z.strictObject({
      slot: z.int(),
      chain: z.string(),
      status: z.string(),
      txHash: hexSchema(32).nullable(),
      blockNumber: integerString.nullable(),
      blockHash: hexSchema(32).nullable(),
    }),
  ),
  /** The hash of all fields above. It reveals changes to fields that no signature covers, such as a transaction hash. */
  contentHash: hexSchema(32),
})

/** Format 3 is for deployments on the second generation of contracts that write to EVM chains alone, and only for them. */
const secondGenerationSchema = firstGenerationSchema.extend({
  format: z.literal('phat.evidence/3'),
  deployment: deploymentSchema.extend({
    founders: foundersSchema,
    /** The installation that the id is derived from. It is present only if `signedAct` was signed for another one, after a transfer. */
    instance: z.string().exactOptional(),
  }),
  committee: z.discriminatedUnion('kind', [
    drawnCommitteeSchema.extend({ kind: z.literal('drawn') }),
    z.strictObject({ kind: z.literal('operators'), members: z.array(operatorSchema).min(1) }),
  ]),
})

/** Format 4 is for deployments that write to a Substrate chain, and only for them. */
export const substrateEvidenceSchema = secondGenerationSchema.extend({
  format: z.literal('phat.evidence/4'),
  targets: z.record(
    z.string(),
    z.array(evidenceTargetSchema.extend({ anchor: anyAnchor, receiver: anyReceiver, setVersion: z.int().min(0) })),
  ),
  /** The deployment’s account on each Substrate chain, with what its address is derived from. */
  accounts: z.record(z.string(), deploymentAccountSchema),
  reports: z.array(firstGenerationSchema.shape.reports.element.extend(placedReportShape).refine(fitsFamily, OTHER_FAMILY)),
})

const queuedShape = {
  format: z.literal('phat.evidence/5'),
  run: firstGenerationSchema.shape.run.extend({
    act: ownerSignedSchema.extend({ act: z.discriminatedUnion('action', [...acts, plainRetryAct]) }).nullable(),
  }),
}

/**
 * Format 5 is for a run that signs a call again, or that has waited in a queue and so has an earlier report time or a later day’s committee.
 * A verifier of the other formats would take such a run for a forgery. The file has the fields of the format that `base` names.
 */
const queuedSchema = z.discriminatedUnion('base', [
  firstGenerationSchema.extend({ ...queuedShape, base: firstGenerationSchema.shape.format }),
  secondGenerationSchema.extend({ ...queuedShape, base: secondGenerationSchema.shape.format }),
  substrateEvidenceSchema.extend({ ...queuedShape, base: substrateEvidenceSchema.shape.format }),
])

const groupedActs = [deployAct.extend({ terms: groupedTerms }), upgradeAct.extend({ terms: groupedTerms }), ...otherActs] as const
const groupedShape = {
  format: z.literal('phat.evidence/6'),
  deployment: secondGenerationSchema.shape.deployment.extend({
    signedAct: ownerSignedSchema.extend({ act: z.discriminatedUnion('action', groupedActs) }),
  }),
  run: queuedShape.run,
}
const group = hexSchema(20).exactOptional()

/** Format 6 is for deployments with a feed group. It adds the group to the terms and targets of format 5, whether or not the run was queued. */
const groupedSchema = z.discriminatedUnion('base', [
  secondGenerationSchema.extend({
    ...groupedShape,
    base: secondGenerationSchema.shape.format,
    targets: z.record(z.string(), z.array(evidenceTargetSchema.extend({ group }))),
  }),
  substrateEvidenceSchema.extend({
    ...groupedShape,
    base: substrateEvidenceSchema.shape.format,
    targets: z.record(z.string(), z.array(substrateEvidenceSchema.shape.targets.valueType.element.extend({ group }))),
  }),
])

const protectedActs = [
  deployAct.extend({ terms: protectedTerms }),
  protectedUpgradeAct.extend({ terms: protectedTerms }),
  ...otherActs,
] as const
const signedProtectedAct = signedActSchema.extend({ act: z.discriminatedUnion('action', protectedActs) })
const signedProtectedOrRetry = signedActSchema.extend({ act: z.discriminatedUnion('action', [...protectedActs, plainRetryAct]) })
const protectedKeyChanges: typeof keyChangesSchema = z.array(signedProtectedOrRetry).min(1).max(APPROVER_LIMITS.keyChanges)
const protectedShape = {
  format: z.literal('phat.evidence/7'),
  deployment: groupedShape.deployment.extend({
    signedAct: signedProtectedAct,
    /** The key changes up to this version, if the deployment has had approvers. */
    keyChanges: protectedKeyChanges.exactOptional(),
  }),
  run: queuedShape.run.extend({
    act: signedProtectedOrRetry.nullable(),
  }),
  /** If the terms have an enclave policy: the quote of each operator that observed or signed, in ascending order of address. */
  enclaves: z.array(evidenceEnclaveSchema).max(31).exactOptional(),
}
const [groupedOnEvm, groupedOnSubstrate] = groupedSchema.options

/** Format 7 is for deployments whose terms have a protection, or that have had approvers. It adds those to format 6. */
const protectedSchema = z.discriminatedUnion('base', [groupedOnEvm.extend(protectedShape), groupedOnSubstrate.extend(protectedShape)])

const featuredShape = {
  ...protectedShape,
  format: z.literal('phat.evidence/8'),
  deployment: protectedShape.deployment.extend({
    signedAct: signedActSchema.extend({ act: deploymentActSchema }),
    keyChanges: keyChangesSchema.exactOptional(),
  }),
  run: protectedShape.run.extend({
    act: signedActSchema.nullable(),
    releases: signedReleasesSchema.exactOptional(),
    dueRows: dueRowsSchema.exactOptional(),
  }),
  features: z.array(z.enum(FEATURES.map(({ name }) => name))).min(1),
  unsigned: unsignedPartSchema.exactOptional(),
}
const gasPerFeed = z.int().min(GAS_PER_FEED.min).lt(GAS_PER_FEED.max).exactOptional()

/**
 * Format 8 adds to format 7 the names of the features that a verifier needs, so that a new feature needs no new format. With `group-gas`,
 * a group’s targets say how much gas it reserves. With `steps-after-writes`, the file has the part `unsigned`.
 */
const featuredSchema = z.discriminatedUnion('base', [
  queuedSchema.options[0].extend({
    format: featuredShape.format,
    features: featuredShape.features,
    run: featuredShape.run,
    unsigned: featuredShape.unsigned,
  }),
  groupedOnEvm.extend({
    ...featuredShape,
    targets: z.record(z.string(), z.array(groupedOnEvm.shape.targets.valueType.element.extend({ gasPerFeed }))),
  }),
  groupedOnSubstrate.extend({
    ...featuredShape,
    targets: z.record(z.string(), z.array(groupedOnSubstrate.shape.targets.valueType.element.extend({ gasPerFeed }))),
  }),
])

/** Everything about one run that a replay needs; secrets are masked by name. Times are Unix ms, wei and PHA decimal or whole. */
export const evidenceSchema = z.discriminatedUnion(
  'format',
  [firstGenerationSchema, secondGenerationSchema, substrateEvidenceSchema, queuedSchema, groupedSchema, protectedSchema, featuredSchema],
  {
    error: ({ code }) => (code === 'invalid_union' ? 'This version reads phat.evidence/1 to phat.evidence/8.' : undefined),
  },
)

export type Evidence = z.output<typeof evidenceSchema>
/** A committee of simulated workers, with the inputs of its draw. */
export type DrawnCommittee = z.output<typeof drawnCommitteeSchema>

/** Whether a run is of a second-generation deployment. */
export const isSecondGeneration = (evidence: Evidence): evidence is Extract<Evidence, { deployment: { founders: unknown } }> =>
  'founders' in evidence.deployment

type WithoutHash<T> = T extends unknown ? Omit<T, 'contentHash'> & { contentHash?: string } : never

/** Returns an evidence file’s content hash, which covers all its other fields. */
export const evidenceHash = ({ contentHash: _, ...rest }: WithoutHash<Evidence>): `0x${string}` => hashOf('phat.evidence/1', rest)

/** Adds the content hash to evidence. */
export const sealEvidence = (parts: WithoutHash<Evidence>): Evidence => ({ ...parts, contentHash: evidenceHash(parts) })
