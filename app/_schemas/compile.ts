import * as z from 'zod'
import { requestSourceSchema } from '@/bricks/kit/requests/protocol'
import {
  addressQuerySchema,
  DEFAULT_COMMITTEE_SIZE,
  diagnosticSchema,
  dryRunResultSchema,
  FAULT_KINDS,
  pastSchema,
  SOURCE_FAULTS,
} from '@/engine/core'
import { contentId, graphInput } from './ids'

/** A bundle’s permissions. */
export const permissionsSchema = z.object({
  hosts: z.array(z.string()),
  chainsRead: z.array(z.string()),
  gatewayTrust: z.boolean(),
  secrets: z.array(z.string()).optional(),
  /** The extrinsics that the workflow may send, as `Pallet.call`. */
  calls: z.array(z.string()).optional(),
})
/** A step of a bundle that writes to a chain. */
export const settlementPointSchema = z.object({
  slot: z.int(),
  node: z.string(),
  interface: z.string(),
  feed: z.object({ decimals: z.int(), description: z.string() }).optional(),
  /** Set for an extrinsic: its Substrate chain and its `Pallet.call`. */
  call: z.object({ chain: z.string(), name: z.string() }).optional(),
  /** Set if the step answers a contract’s request: the chain and contract that the trigger watches, which are its only target. */
  answer: z.object({ chain: z.string(), ...requestSourceSchema.shape }).optional(),
  /** Set if the step makes calls from a Safe. Its only target is `safe` on that chain. */
  account: z.object({ chain: z.string(), safe: z.string(), job: z.string() }).optional(),
})

/** `POST compile`: a graph, and whether it is to be deployed. */
export const compileRequestSchema = z.object({ graph: graphInput, deploying: z.boolean().default(false) })

/** The bundle of a graph, or its diagnostics. */
export const compileResponseSchema = z.object({
  ok: z.boolean(),
  bundleId: contentId.optional(),
  diagnostics: z.array(diagnosticSchema),
  /** The bundle’s canonical text; its sha-256 is in the id. */
  bundle: z.string().optional(),
  permissions: permissionsSchema.optional(),
  limits: z.object({ requests: z.int(), bytes: z.int(), timeMs: z.int() }).optional(),
  settlements: z.array(settlementPointSchema).optional(),
})
export type CompileResponse = z.output<typeof compileResponseSchema>

/** The faults to inject into committee members, with the number of members for each kind. */
export const faultsSchema = z.partialRecord(z.enum(FAULT_KINDS), z.int().min(0).max(31))

const portValues = z.record(z.string().min(1).max(64), z.json())
const byBrick = z.record(z.string().max(64), portValues)

/** The faults to inject into sources, by host, chain or `market.demo.invalid/<market>`, with the number of members affected. */
export const sourceFaultsSchema = z.record(
  z.string().max(300),
  z.object({ fault: z.enum(SOURCE_FAULTS), workers: z.int().min(0).max(31).exactOptional() }),
)

/** Values that replace the inputs or outputs of bricks. The graph’s own pins apply too. */
export const givenSchema = z.object({
  pins: byBrick.exactOptional(),
  inputs: byBrick.exactOptional(),
  kept: z.record(z.string().max(64), byBrick).exactOptional(),
})

/** `POST dry-runs`: the graph runs on a simulated committee with real requests. */
export const dryRunRequestSchema = z.object({
  graph: graphInput,
  committee: z.int().min(1).max(31).default(DEFAULT_COMMITTEE_SIZE),
  seed: z.string().max(80).optional(),
  faults: faultsSchema.default({}),
  sources: sourceFaultsSchema.default({}),
  given: givenSchema.default({}),
  /** The id of the brick after which the dry run stops. */
  until: z.string().max(64).exactOptional(),
  /** For a chain trigger: the past occurrence to start from, instead of a made-up sample. */
  past: pastSchema.exactOptional(),
})

/** `POST dry-runs/past`: only the graph’s trigger has to compile. */
export const pastRequestSchema = z.object({ graph: graphInput, past: pastSchema.default('newest') })

/** How a dry run went: each worker’s values per brick, the agreement, the report. */
export const dryRunResponseSchema = dryRunResultSchema.extend({
  sourceErrors: z
    .object({
      offline: z.boolean().meta({ description: 'The server has no internet connection.' }),
      causes: z.array(z.object({ cause: z.string(), sources: z.array(z.string()) })),
      hasSample: z.boolean().meta({ description: 'Sample data has a response to at least one of the failed requests.' }),
    })
    .exactOptional()
    .meta({ description: 'The hosts and chains whose requests failed at every worker, by cause.' }),
})
export type DryRunResponse = z.output<typeof dryRunResponseSchema>

/** `POST dry-runs/addresses`. */
export const addressRequestSchema = addressQuerySchema.extend({
  settings: z.record(z.string(), z.json()).optional().meta({
    description: 'The settings of the Sources brick that the entries would join. To confirm an entry again, leave that entry out.',
  }),
})
