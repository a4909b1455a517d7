import * as z from 'zod'
import { governanceSchema } from '@/engine/core'
import { evmAddress, evmChainId, hex32, substrateChainId, timeMs, weiText } from './ids'
import { localSubstrateSchema, substrateChainSchema } from './substrate-chains'

/** One target chain, its settings, and who pays gas there. */
export const chainSchema = z.object({
  id: evmChainId,
  name: z.string(),
  symbol: z.string(),
  local: z.boolean(),
  blockTimeMs: z.int(),
  finality: z.object({ tag: z.enum(['latest', 'safe', 'finalized']), confirmations: z.int(), timeoutMs: z.int() }),
  anchor: evmAddress,
  feedFactory: evmAddress,
  secondAnchor: evmAddress
    .nullable()
    .meta({ description: 'The anchor of the second generation of contracts. Null if the chain lacks it, or is down and was not checked.' }),
  deliveryMultiplier: z
    .int()
    .meta({ description: 'The value for `terms.chains[id].deliveryMultiplier` of a second-generation deployment.' }),
  isGroupCostly: z.boolean().optional().meta({ description: 'Whether a feed group can cost more gas here than separate writes.' }),
  isExternal: z.boolean().optional().meta({ description: 'True for a `local` development chain that the installation does not run.' }),
  isGroupUnsafe: z.boolean().optional().meta({ description: 'Whether anyone can deliver a group’s report here without its last feed.' }),
  minFeedsToGroup: z.array(z.int().nullable()).optional().meta({
    description:
      'The number of due feeds from which a group saves gas, for each committee size from 1. Null means never. The default is 2.',
  }),
  forkGas: z.object({ callMultiplier: z.int(), groupMultiplier: z.int(), maxDeliveryGas: z.int() }).optional().meta({
    description:
      'The `deliveryMultiplier` that also covers Glamsterdam: for terms with calls or answers, and for a group alone. Lower it until each gas limit times it is within `maxDeliveryGas`.',
  }),
  answerGas: z.object({ functions: z.int(), vrf: z.int() }).optional().meta({
    description:
      'The gas that an answer’s contract needs here, besides that of the callback. Absent until the chain’s prices are measured.',
  }),
  /** Contracts to try reads and writes with, on a local chain; `abi` holds signatures as Solidity writes them. */
  samples: z.array(z.object({ name: z.string(), address: evmAddress, abi: z.array(z.string()) })),
  /** Where a browser may read this chain, without credentials; null when it is not public. */
  publicRpcUrl: z.string().nullable(),
  state: z.enum(['up', 'down']),
  problem: z.string().nullable(),
  head: z.object({ number: z.int(), timeMs }).nullable(),
  /** Present while the chain’s nodes answer but show no new block: the newest block, and its time. */
  stall: z.object({ block: z.int(), sinceMs: timeMs }).exactOptional(),
  /** Present while a pending transaction of the relayer is rejected or overdue. `problem` quotes a node’s rejection. */
  blockedBy: z.object({ nonce: z.int(), problem: z.string(), remedy: z.string(), sinceMs: timeMs }).exactOptional(),
  gasPriceWei: weiText.nullable(),
  /** What one of its coins costs in US dollars, as a decimal; null where it has no price, or none is known. */
  coinUsd: z.string().nullable(),
  /** Null when no relayer key is set for this chain. */
  relayer: z
    .object({
      address: evmAddress,
      balanceWei: weiText.nullable(),
      low: z.boolean(),
      howToFund: z.string(),
      /** The balance that pays for about 30 days of the running deployments. */
      targetWei: weiText.exactOptional(),
    })
    .nullable(),
})
export type ChainInfo = z.output<typeof chainSchema>
/** `GET chains`. */
export const chainListSchema = z.object({
  chains: z.array(chainSchema).meta({ description: 'The EVM chains.' }),
  substrateChains: z.array(substrateChainSchema),
  localSubstrate: localSubstrateSchema,
})

/** `GET network`. The network is simulated, and labelled so. */
export const networkSchema = z.object({
  simulated: z.literal(true),
  epoch: z.object({ n: z.int(), startsMs: timeMs, endsMs: timeMs }),
  rosterSize: z.int(),
  /** Workers at or better than each confidence level, 1 (best) to 5. */
  eligible: z.array(z.object({ minConfidence: z.int(), workers: z.int() })),
  regions: z.array(z.object({ region: z.string(), workers: z.int() })),
  stakePha: z.number(),
  /** The current state of the simulation, which an engine runs; null in an installation’s first seconds. Amounts are in PHA. */
  now: z
    .object({
      block: z.int(),
      blockMs: z.int(),
      /** When the figures below were recorded, a few blocks ago. */
      atMs: timeMs,
      workers: z.int(),
      online: z.int(),
      totalV: z.number(),
      paid: z.number(),
      treasury: z.number(),
      slashed: z.number(),
    })
    .nullable(),
})
export type NetworkInfo = z.output<typeof networkSchema>

/** `GET network/governance`. */
export const networkGovernanceSchema = z.object({
  /** Null before the network began. */
  governance: governanceSchema
    .extend({
      /** When this was recorded, a few minutes ago. `block` is the current block. */
      atMs: timeMs,
      blockMs: z.int(),
    })
    .nullable(),
})

/** A worker’s offence in a run. */
const offenceSchema = z.object({
  run: hex32,
  worker: z.int(),
  address: evmAddress,
  /** 3: the worker’s observation was wrong. 4: it signed two conflicting reports. */
  level: z.literal([3, 4]),
  /** The brick at which the offence was detected, and the worker’s deviation; null if that is unknown. */
  node: z.string(),
  offPercent: z.string().nullable(),
  atMs: timeMs,
  /** The PHA slashed from the worker’s V (its “value promise”); null until the network processes the offence, a minute later. */
  slashedPha: z.number().nullable(),
})
/** `GET network/offences`: the newest hundred. */
export const offenceListSchema = z.object({ offences: z.array(offenceSchema) })
export const workerParams = z.object({ worker: z.coerce.number().int().min(0).max(10_000_000) })

const componentHealth = z.object({ state: z.enum(['up', 'down']), problem: z.string().nullable(), remedy: z.string().nullable() })

/** `GET health`. `local`: a throwaway key may sign, and the demo market may be read. */
export const healthSchema = z.object({
  state: z.enum(['up', 'degraded', 'down']),
  version: z.string(),
  instance: z.string().nullable(),
  local: z.boolean(),
  nowMs: timeMs,
  database: componentHealth,
  engine: componentHealth.extend({ lastSeenMs: timeMs.nullable() }),
  /** Absent unless an engine uses Temporal. `down` if an engine cannot use it, or if the engines disagree about the dispatcher. */
  dispatcher: componentHealth.optional(),
  /** Present, and `down`, from a restore until an admin confirms it. */
  restore: componentHealth.optional(),
  /** Present, and `down`, from a failover of the database until an admin dismisses it. It does not affect `state`. */
  failover: componentHealth.optional(),
  chains: z.array(componentHealth.extend({ id: evmChainId, name: z.string() })),
  /** Absent if no Substrate chain is writable or stalled. */
  substrateChains: z.array(componentHealth.extend({ id: substrateChainId, name: z.string() })).optional(),
  /** The data folder’s disk; `down` if it is full or nearly full. `freeBytes` is null if unknown. */
  disk: componentHealth.extend({ freeBytes: z.int().nullable() }),
})
export type Health = z.output<typeof healthSchema>

/** `GET bricks`: the catalogue, with each config as JSON Schema. */
export const brickSchema = z.object({
  id: z.string(),
  version: z.int(),
  versions: z
    .array(z.int())
    .meta({ description: 'The versions whose settings the brick accepts, newest first. Earlier ones are migrated.' }),
  kind: z.enum(['trigger', 'observe', 'transform', 'state', 'flow', 'agree', 'settle', 'effect']),
  title: z.string(),
  summary: z.string(),
  icon: z.string(),
  needs: z.array(z.string()),
  config: z.record(z.string(), z.json()),
  inputs: z.record(z.string(), z.object({ title: z.string(), accepts: z.array(z.string()), optional: z.boolean() })),
  /** The output types with default settings and no wires; null if those do not determine them. */
  outputs: z.record(z.string(), z.string()).nullable(),
  /** The limits per worker and run, with default settings; null for a resource that the brick does not use. */
  limits: z.object({ requests: z.int().nullable(), bytes: z.int().nullable(), timeMs: z.int().nullable() }),
  /** The brick’s own error codes. */
  codes: z.array(z.object({ code: z.string(), title: z.string(), cause: z.string(), remedy: z.string() })),
})
export const brickListSchema = z.object({ bricks: z.array(brickSchema) })
export const brickParams = z.object({
  id: z
    .string()
    .regex(/^[a-z0-9-]{1,64}(@\d{1,6})?$/)
    .meta({ description: 'A brick’s id for its newest version, or `id@version`.' }),
})
/** `GET bricks/{id}`: with its help page in Markdown. */
export const brickHelpSchema = brickSchema.extend({ readme: z.string() })

/** `POST bricks/{id}/try`: one brick by itself. `inputs` holds JSON texts by port, one entry for each worker at an agree brick. */
export const tryBrickRequestSchema = z.object({
  config: z.record(z.string(), z.json()).default({}),
  inputs: z
    .array(z.record(z.string(), z.string().max(100_000)))
    .min(1)
    .max(31)
    .default([{}]),
  types: z.record(z.string(), z.string()).default({}),
})
const warnings = z.array(z.string()).optional().meta({ description: 'What was given and had no effect, such as a misspelled setting.' })

/** The brick’s outputs in their JSON form, or its error. */
export const tryBrickSchema = z.discriminatedUnion('ok', [
  z.object({
    ok: z.literal(true),
    outputs: z.record(z.string(), z.json()),
    types: z.record(z.string(), z.string()),
    reason: z.string().optional(),
    remembered: z.json().optional(),
    warnings,
  }),
  z.object({
    ok: z.literal(false),
    fault: z.object({
      code: z.string(),
      message: z.string(),
      remedy: z.string(),
      retry: z.boolean(),
      fixes: z
        .array(
          z.object({
            title: z.string(),
            settings: z.record(z.string(), z.union([z.string(), z.number(), z.boolean()])),
          }),
        )
        .readonly()
        .optional()
        .meta({ description: 'Changes of settings that resolve the fault, the recommended one first.' }),
    }),
    warnings,
  }),
])
export type TriedBrick = z.output<typeof tryBrickSchema>

/** `POST session`: the access token, for browsers that are not on this machine. */
export const sessionRequestSchema = z.object({ token: z.string().min(1).max(500) })
export const sessionSchema = z.object({ ok: z.literal(true) })
