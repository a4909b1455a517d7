import * as z from 'zod'
import { hexSchema } from '../../../bricks/kit/chains/hex'
import { dueRowsSchema } from '../agree/due-rows'
import { GAS_PER_FEED } from '../attest/group-call'
import type { ReportBody } from '../attest/report-digest'
import {
  anyAnchor,
  anyReceiver,
  type evidenceReportSchema,
  fitsFamily,
  integerString,
  OTHER_FAMILY,
  placedReportShape,
} from '../attest/report-schema'
import { sealedDrawSchema } from '../committee/epoch-seal'
import {
  committeePolicySchema,
  deploymentActSchema,
  deploymentIdSchema,
  foundersSchema,
  keyChangesSchema,
  operatorSchema,
  ownerKeySchema,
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

/** The status of a feed write that was not sent, because the run had written that feed before a restore from a backup. */
export const WRITTEN_BEFORE_RESTORE = 'written_before_restore'
/** The status of an answer that was not sent, because another transaction had answered its request. */
export const ALREADY_ANSWERED = 'already_answered'
/** The status of a Safe’s batch that was not sent, because the ids of all its items had been used. */
export const ALREADY_PAID = 'already_paid'

const values = z.record(z.string(), z.record(z.string(), z.json()))

/** The format that is written. The schema also reads the earlier ones, which have a subset of its fields. */
export const EVIDENCE_FORMAT = 'phat.evidence/8'
const BASE_FORMATS = ['phat.evidence/1', 'phat.evidence/2', 'phat.evidence/3', 'phat.evidence/4'] as const

/** Where one settle step wrote, with the committee’s set version there. On a Substrate chain, that version is 0. */
const targetSchema = z.strictObject({
  chain: z.string(),
  anchor: anyAnchor,
  receiver: anyReceiver,
  setVersion: z.int().min(0),
  feed: z.boolean(),
  deliveryMultiplier: z.int().min(2).exactOptional(),
  group: hexSchema(20).exactOptional(),
  gasPerFeed: z.int().min(GAS_PER_FEED.min).lt(GAS_PER_FEED.max).exactOptional(),
})

/** Converts a report’s body to its form in evidence. */
export const writeReport = ({ setVersion, observedAt, validUntil, ...report }: ReportBody): z.output<typeof evidenceReportSchema> => ({
  ...report,
  setVersion: String(setVersion),
  observedAt: String(observedAt),
  validUntil: String(validUntil),
})

const deploymentSchema = z.strictObject({
  id: deploymentIdSchema,
  name: z.string(),
  owner: ownerKeySchema,
  /** Nonce of the owner’s first act: the deployment’s id follows from it. */
  nonce: z.int().min(0),
  version: z.int().min(1),
  /** The act that made this version. */
  signedAct: signedActSchema.extend({ act: deploymentActSchema }),
  /** Present on the second generation of contracts. */
  founders: foundersSchema.exactOptional(),
  /** The installation that the id is derived from. It is present only if `signedAct` was signed for another one, after a transfer. */
  instance: z.string().exactOptional(),
  /** The key changes up to this version, if the deployment has had approvers. */
  keyChanges: keyChangesSchema.exactOptional(),
})

const drawnCommitteeSchema = z.strictObject({
  /** Present on the second generation of contracts. */
  kind: z.literal('drawn').optional(),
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

/** Everything about one run that a replay needs; secrets are masked by name. Times are Unix ms, wei and PHA decimal or whole. */
export const evidenceSchema = z.strictObject({
  format: z.enum([...BASE_FORMATS, 'phat.evidence/5', 'phat.evidence/6', 'phat.evidence/7', EVIDENCE_FORMAT]),
  /** The kind of deployment: 2 for the first generation of contracts, 3 for the second, and 4 with a Substrate chain. No check reads it. */
  base: z.enum(BASE_FORMATS).exactOptional(),
  features: z.array(z.enum(FEATURES)).min(1).exactOptional(),
  bundle: z.strictObject({ id: z.string(), text: z.string() }),
  deployment: deploymentSchema,
  run: z.strictObject({
    id: hexSchema(32),
    number: z.int().min(1),
    triggerKey: z.string(),
    dueMs: z.int(),
    input: z.json(),
    /** For a manual run: the owner’s signed act. */
    act: signedActSchema.nullable(),
    releases: signedReleasesSchema.exactOptional(),
    dueRows: dueRowsSchema.exactOptional(),
    end: runEndSchema.nullable(),
    /** Its last line may state the runtimes: see `splitRuntimes`. */
    reason: z.string(),
  }),
  committee: z.discriminatedUnion('kind', [
    drawnCommitteeSchema,
    z.strictObject({ kind: z.literal('operators'), members: z.array(operatorSchema).min(1) }),
  ]),
  targets: z.record(z.string(), z.array(targetSchema)),
  /** If the deployment writes to a Substrate chain: its account on each, with what its address is derived from. */
  accounts: z.record(z.string(), deploymentAccountSchema).exactOptional(),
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
    z
      .strictObject({ slot: z.int(), node: z.string(), ...placedReportShape, payload: hexSchema(), digest: hexSchema(32) })
      .refine(fitsFamily, OTHER_FAMILY),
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
  /** If the terms have an enclave policy: the quote of each operator that observed or signed, in ascending order of address. */
  enclaves: z.array(evidenceEnclaveSchema).max(31).exactOptional(),
  unsigned: unsignedPartSchema.exactOptional(),
  /** The hash of all fields above. It reveals changes to fields that no signature covers, such as a transaction hash. */
  contentHash: hexSchema(32),
})

export type Evidence = z.output<typeof evidenceSchema>
/** A committee of simulated workers, with the inputs of its draw. */
export type DrawnCommittee = z.output<typeof drawnCommitteeSchema>

/** Whether a run is of a second-generation deployment. */
export const isSecondGeneration = ({ deployment }: Evidence): boolean => deployment.founders !== undefined

/** Returns a file’s content hash, which covers all its other fields as the file has them. */
export const evidenceHash = ({ contentHash: _, ...rest }: Readonly<Record<string, unknown>>): `0x${string}` =>
  hashOf('phat.evidence/1', rest)

/** Adds the content hash to evidence. */
export const sealEvidence = (parts: Omit<Evidence, 'contentHash'>): Evidence => ({ ...parts, contentHash: evidenceHash(parts) })
