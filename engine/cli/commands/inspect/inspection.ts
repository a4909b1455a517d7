import * as z from 'zod'
import { hexSchema } from '../../../../bricks/kit/chains/hex'

const address = hexSchema(20)
const hash = hexSchema(32)

/** `members` is null if no transaction that lists them was found. `expiresAtMs` is null for the current committee. */
const committeeSchema = z.object({ version: z.int(), hash, members: z.array(address).nullable(), expiresAtMs: z.number().nullable() })

const committeesSchema = z.object({
  /** Null until the first one is registered. */
  current: committeeSchema.nullable(),
  /** Replaced committees with other members, whose reports the anchor still accepts. Null if there are too many versions to read. */
  earlier: z.array(committeeSchema).nullable(),
  /** The powers that only a first-generation anchor has. */
  firstGeneration: z
    .object({
      registrars: z.array(address),
      recoveryDelayS: z.number(),
      recovery: z.object({ hash, fromMs: z.number() }).nullable(),
      pauser: address,
      isPaused: z.boolean(),
    })
    .nullable(),
})

const accountSchema = z.discriminatedUnion('kind', [
  /** An `unused` address has no code and has sent nothing, so it may be a key or a contract that is yet to be created. */
  z.object({ kind: z.enum(['nobody', 'key', 'unused']), address }),
  z.object({ kind: z.enum(['contract', 'delegated_key']), address, codeHash: hash }),
  z.object({
    kind: z.literal('safe'),
    address,
    threshold: z.int(),
    owners: z.array(address),
    modules: z.array(address),
    singleton: address,
  }),
])

const writerSchema = z.discriminatedUnion('kind', [
  accountSchema,
  z.object({ kind: z.literal('deployment'), address, anchor: address, deployment: hash, committees: committeesSchema }),
  z.object({ kind: z.enum(['unknown_deployment', 'foreign_anchor']), address, anchor: address }),
])

const controlSchema = z.object({
  controller: accountSchema,
  pendingMove: z.object({ writer: address, controller: address, fromMs: z.number(), untilMs: z.number() }).nullable(),
})

const feedSchema = controlSchema.extend({
  generation: z.literal([1, 2]),
  description: z.string(),
  decimals: z.int(),
  /** `isByWriter` says whether the writer’s deployment delivered the value. It is null if that is unknown, or there is no deployment. */
  value: z.object({ answer: z.string(), round: z.string(), updatedAtMs: z.number(), isByWriter: z.boolean().nullable() }).nullable(),
  group: controlSchema.extend({ address, isFrozen: z.boolean() }).nullable(),
  /** The writer of the group if there is one, and otherwise of the feed. */
  writer: writerSchema,
})

const termsSchema = z.object({
  owner: z.string(),
  approvers: z.object({ threshold: z.int(), keys: z.array(z.string()) }).nullable(),
  /** Null for simulated workers. */
  operators: z.array(z.object({ name: z.string(), address })).nullable(),
  hosts: z.array(z.string()),
  chainsRead: z.array(z.string()),
  bundleId: z.string(),
  hash,
  runAtMs: z.number(),
})

/** The part of the output of `phat inspect --json` that `--expect` reads. Addresses are in lower case. */
export const inspectionSchema = z.object({
  chain: z.string(),
  address,
  block: z.object({ number: z.number(), timeMs: z.number() }),
  code: z.enum(['feed', 'group', 'safe_module', 'foreign', 'none']),
  feed: feedSchema.nullable(),
  /** Null without evidence that belongs to the feed. */
  terms: termsSchema.nullable(),
})

export type Inspection = z.output<typeof inspectionSchema>
export type InspectedFeed = z.output<typeof feedSchema>
export type Account = z.output<typeof accountSchema>
export type Writer = z.output<typeof writerSchema>
export type Control = z.output<typeof controlSchema>
export type Committee = z.output<typeof committeeSchema>
export type Committees = z.output<typeof committeesSchema>
export type SignedTerms = z.output<typeof termsSchema>
