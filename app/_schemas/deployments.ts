import * as z from 'zod'
import { committeePolicySchema, deploymentTermsSchema, ownerKeySchema, signedActSchema, targetSchema } from '@/engine/core'
import { deploymentStatusSchema, operatorStopSchema } from '@/engine/record/statuses'
import { permissionsSchema, settlementPointSchema } from './compile'
import { chainId, contentId, evmAddress, graphInput, hex32, timeMs, weiText, workflowId } from './ids'
import { noticeSchema } from './notices'
import { nextPage, pageQuery } from './pages'
import { yourRole } from './roles'
import { runSummarySchema } from './runs'
import { watchSchema, wokenBySchema } from './watches'

export const deploymentParams = z.object({ id: hex32 })

/** `POST deployments` and `POST deployments/{id}/versions`: the graph is compiled again here and must give the signed bundle id. */
export const deployRequestSchema = z.object({
  graph: graphInput,
  signed: signedActSchema,
  workflowId: workflowId.optional(),
  revision: z.int().min(1).optional(),
})
/** `POST deployments/{id}/pause|resume|close|runs`. */
export const actRequestSchema = z.object({ signed: signedActSchema })

export const deployedSchema = z.object({ id: hex32, version: z.int() })
export const actedSchema = z.object({ id: hex32, status: deploymentStatusSchema })
export const ranSchema = z.object({ id: hex32, runId: hex32 })
/** `POST deployments/{id}/hook`. `repeated`: the message came before. `skipped`: its run ended at once, as another was under way. */
export const messageSchema = z.object({ id: hex32, runId: hex32, repeated: z.boolean(), skipped: z.boolean() })

/**
 * `GET deployments/{id}/messages`: the newest messages, and what became of them. `greeted`: the sender only asked whether somebody is there. Those
 * that were refused for one reason within a minute stand together.
 */
export const messageListSchema = z.object({
  messages: z.array(
    z.object({
      outcome: z.enum(['started', 'repeated', 'skipped', 'greeted', 'refused']),
      code: z.string(),
      reason: z.string(),
      remedy: z.string(),
      runId: hex32.nullable(),
      times: z.int(),
      /** Sent from here by its owner. */
      isTest: z.boolean(),
      atMs: timeMs,
    }),
  ),
})
export type ReceivedMessage = z.output<typeof messageListSchema>['messages'][number]

/** What a feed says now. `absent`: not created yet (the first settlement does); `empty`: created, never written. */
export const feedStateSchema = z.discriminatedUnion('state', [
  z.object({ state: z.literal('absent') }),
  z.object({ state: z.literal('empty') }),
  z.object({ state: z.literal('live'), roundId: z.string(), answer: z.string(), amount: z.string(), updatedAtMs: timeMs }),
  /** The chain did not answer. */
  z.object({ state: z.literal('unknown') }),
])
export type FeedState = z.output<typeof feedStateSchema>

/** One place a deployment writes. */
export const deploymentTargetSchema = z.object({
  node: z.string(),
  slot: z.int(),
  interface: z.string(),
  chain: chainId,
  chainName: z.string(),
  /** The feed’s or the receiver’s address. */
  address: evmAddress,
  /** The only caller that the target should trust. */
  forwarder: evmAddress,
  feed: z
    .object({
      decimals: z.int(),
      description: z.string(),
      now: feedStateSchema,
      /** The longest that it stands unwritten while nothing fails; null where no schedule and no heartbeat says so. */
      writeGapMs: z.int().nullable(),
    })
    .nullable(),
})
export type DeploymentTarget = z.output<typeof deploymentTargetSchema>

/** Why the runs of a deployment keep failing: its last `runs`, five at least, failed or were refused under one code. */
export const failingSchema = z.object({
  runs: z.int(),
  /** When the first of them ended. */
  sinceMs: timeMs,
  code: z.string(),
  /** In the words of the last one. */
  reason: z.string(),
  remedy: z.string(),
  lastRunId: hex32,
})

/** A number that a run agreed on, as a decimal. */
const seenValue = z.object({ runId: hex32, atMs: timeMs, amount: z.string() })
export type SeenValue = z.output<typeof seenValue>

/** A deployment as lists show it. */
export const deploymentSummarySchema = z.object({
  id: hex32,
  name: z.string(),
  status: deploymentStatusSchema,
  /** Null unless the operator has paused or closed it. */
  operatorStop: operatorStopSchema.nullable(),
  owner: ownerKeySchema,
  workflowId: workflowId.nullable(),
  version: z.int(),
  bundleId: contentId,
  stakePha: z.int(),
  committee: z.object({ n: z.int(), f: z.int(), q: z.int() }),
  chains: z.array(chainId),
  createdMs: timeMs,
  updatedMs: timeMs,
  /** When the next run is due; null for a trigger without a schedule or that only looks whether to wake, and when not running. */
  nextDueMs: timeMs.nullable(),
  /** Absent unless a chain wakes it. */
  wokenBy: wokenBySchema.optional(),
  runs: z.int(),
  lastRun: runSummarySchema.nullable(),
  /** What its feed reads: what was written last, by which run, whatever runs came since. Null without a feed, and before the first write. */
  feedValue: seenValue.nullable(),
  failing: failingSchema.nullable(),
})
export type DeploymentSummary = z.output<typeof deploymentSummarySchema>

/** `GET deployments`: newest first; all of them without `limit`. */
export const deploymentListQuery = z.object({
  owner: ownerKeySchema.optional(),
  workflow: workflowId.optional(),
  status: deploymentStatusSchema.optional(),
  failing: z.stringbool().optional().meta({ description: 'Only those whose last five runs or more failed for one reason.' }),
  ...pageQuery,
})
export const deploymentListSchema = z.object({ deployments: z.array(deploymentSummarySchema), cursor: nextPage })

/** `GET deployments/{id}`. */
export const deploymentSchema = deploymentSummarySchema.extend({
  role: yourRole,
  instance: z.string(),
  targets: z.array(deploymentTargetSchema),
  policy: committeePolicySchema,
  validityMs: z.int(),
  permissions: permissionsSchema,
  versions: z.array(
    z.object({ n: z.int(), bundleId: contentId, revision: z.int().nullable(), createdMs: timeMs, signed: signedActSchema }),
  ),
  /** The workflow it came from; `ahead` when it has been edited since, so that edits wait for a redeploy. */
  workflow: z.object({ id: workflowId, name: z.string(), revision: z.int(), ahead: z.boolean(), deleted: z.boolean() }).nullable(),
  /** Where messages for it go, for a deployment that messages start: a path, and a shell command that sends one there. */
  hook: z
    .object({
      path: z.string(),
      example: z.string(),
      /** A known sender, and how the address is entered there; `suffix` stands behind the path. */
      sender: z.object({ name: z.string(), setup: z.string(), suffix: z.string() }).nullable(),
      /** Whether the server can sign a test message, as it holds the secret. */
      testable: z.boolean(),
    })
    .nullable(),
  watch: watchSchema.optional(),
  /** What its owner is told of, oldest first. */
  notices: z.array(noticeSchema),
  /** Canonical text of the newest version’s bundle. */
  bundle: z.string(),
  /** The graph that the newest version’s bundle came from. */
  graph: z.json(),
})
export type Deployment = z.output<typeof deploymentSchema>

/** `GET deployments/{id}/values`: of how many of the newest settled runs. */
export const feedValuesQuery = z.object({ limit: z.coerce.number().int().min(1).max(200).default(100) })

/** Values that belong on one line: written to one feed, of one pair or unit. */
const feedLine = z.object({
  address: evmAddress,
  description: z.string(),
  decimals: z.int(),
  /** A pair such as ETH/USD, or a unit; null for a plain number. */
  unit: z.string().nullable(),
  /** By how many percent a value must move to be written anew, as its newest version says; null where every run writes. */
  band: z.string().nullable(),
  /** The first version that wrote it. */
  version: z.int(),
  /** Oldest first. */
  values: z.array(seenValue),
})
export type FeedLine = z.output<typeof feedLine>

/** What each step that writes a feed wrote on a chain. A new line begins, newest last, where a version changed what is written. */
export const feedValuesSchema = z.object({
  feeds: z.array(z.object({ node: z.string(), chain: chainId, lines: z.array(feedLine) })),
  /** What the newest skipped runs agreed on and did not write, oldest first. */
  skipped: z.array(seenValue),
})

/** `GET owners/{key}`; `key` is 0x-hex or an ss58 address. */
export const ownerParams = z.object({ key: z.string().min(20).max(80) })
export const ownerSchema = z.object({
  key: ownerKeySchema,
  /** Free test PHA. A key never seen here shows what it will be given. */
  balancePha: z.int(),
  stakedPha: z.int(),
  nextNonce: z.int(),
  /** False until its first act. */
  known: z.boolean(),
  /** The server’s clock, by which signatures expire. */
  nowMs: timeMs,
})
export type OwnerAccount = z.output<typeof ownerSchema>

/** `POST quotes`: what a deployment would do, write and cost, before anything is signed. */
export const quoteRequestSchema = z.object({
  graph: graphInput,
  targets: z.record(z.string(), z.array(targetSchema).min(1).max(8)),
  committee: committeePolicySchema,
  owner: ownerKeySchema.optional(),
  /** The deployment to upgrade; its permissions are compared. */
  deployment: hex32.optional(),
})

/** One host’s load by this deployment. */
export const hostLoadSchema = z.object({
  host: z.string(),
  perRun: z.number(),
  /** Requests a minute at the schedule; null for a trigger without one. */
  perMinute: z.number().nullable(),
  /** The limit that the source publishes, per client address. */
  limit: z.object({ perMinute: z.number(), documentation: z.url() }).nullable(),
  over: z.boolean(),
})
export type HostLoad = z.output<typeof hostLoadSchema>

/** One chain’s cost. Amounts are in the chain’s own unit, as wei. */
export const chainCostSchema = z.object({
  chain: chainId,
  name: z.string(),
  symbol: z.string(),
  local: z.boolean(),
  writesPerRun: z.int(),
  gasPerWrite: z.int(),
  gasPriceWei: weiText.nullable(),
  weiPerWrite: weiText.nullable(),
  /** All transactions of the first write: its feeds, its committee and the values. */
  gasPerFirstWrite: z.int(),
  weiPerFirstWrite: weiText.nullable(),
  weiPerDayAtMost: weiText.nullable(),
  /** 30 days in which nothing but schedule and heartbeat has it write; null where neither says so. */
  weiPerMonthAtLeast: weiText.nullable(),
  /** 30 days in which each run writes. */
  weiPerMonthAtMost: weiText.nullable(),
  /** What one coin of the chain costs in US dollars, as a decimal. */
  coinUsd: z.string().nullable(),
  relayer: z.object({ address: evmAddress, balanceWei: weiText.nullable(), low: z.boolean(), howToFund: z.string() }).nullable(),
})
export type ChainCost = z.output<typeof chainCostSchema>

/** One permission of a new version beside the running one’s. A limit’s `what` names it; `now` and `was` are its figures. */
export const permissionChangeSchema = z.object({
  kind: z.enum(['host', 'chain', 'secret', 'trust', 'write', 'target', 'effect', 'limit']),
  what: z.string(),
  state: z.enum(['added', 'removed', 'kept']),
  now: z.int().optional(),
  was: z.int().optional(),
})
export type PermissionChange = z.output<typeof permissionChangeSchema>

const versionFeedSchema = z.object({
  address: evmAddress,
  decimals: z.int(),
  description: z.string(),
  /** The type of what is written to it, such as `price(ETH/USD)`. */
  values: z.string(),
})

/**
 * A feed of a new version beside the running one’s: the same when the addresses are equal. Otherwise the old one is written no more; `now` is
 * null for one without a successor, `was` for one without a predecessor.
 */
export const feedChangeSchema = z.object({
  node: z.string(),
  chain: chainId,
  chainName: z.string(),
  was: versionFeedSchema.nullable(),
  now: versionFeedSchema.nullable(),
})
export type FeedChange = z.output<typeof feedChangeSchema>

/** How long workers wait for an answer of what the workflow reads. Latencies are simulated. */
const reachSchema = z.object({
  /** Sources whose place is not known; they do not count. */
  unplaced: z.array(z.string()),
  /** Where workers of the confidence asked for stand, with the stake by which they are drawn; a latency is null while no source’s place is known. */
  regions: z.array(z.object({ region: z.string(), eligible: z.int(), stakePha: z.int(), latencyMs: z.number().nullable() })),
})
export type Reach = z.output<typeof reachSchema>

/** The answer to a quote. */
export const quoteSchema = z.object({
  instance: z.string(),
  bundleId: contentId,
  permissions: permissionsSchema,
  settlements: z.array(settlementPointSchema),
  /** Addresses are null while no owner is named, since a feed’s address depends on its owner. */
  targets: z.array(deploymentTargetSchema.extend({ address: evmAddress.nullable(), forwarder: evmAddress.nullable() })),
  committee: z.object({ n: z.int(), f: z.int(), q: z.int(), eligible: z.int(), rosterSize: z.int() }),
  reach: reachSchema,
  /** Test PHA behind the other deployments that run: while work waits, worker time is shared by stake. */
  othersPha: z.int(),
  schedule: z.object({ runsPerDay: z.number().nullable(), words: z.string() }),
  /** There when a chain starts its runs. `isBeyond`: a threshold’s value is beyond its line now. Its warnings are among those of the whole too. */
  watch: z
    .object({
      chain: z.string(),
      chainName: z.string(),
      finality: z.union([z.enum(['finalized', 'safe']), z.int()]),
      mostRunsPerDay: z.number(),
      isBeyond: z.boolean(),
      warnings: z.array(z.object({ code: z.string(), message: z.string(), remedy: z.string() })),
    })
    .exactOptional(),
  hosts: z.array(hostLoadSchema),
  /** What one worker does after each agreement, in words: whom it tells, where it stores. */
  effects: z.array(z.string()),
  /** Secrets that it sends. `unknown` unless the owner has signed in; `host`: the owner’s is not bound to all of these hosts. */
  secrets: z.array(z.object({ name: z.string(), hosts: z.array(z.string()), state: z.enum(['unknown', 'ready', 'missing', 'host']) })),
  costs: z.array(chainCostSchema),
  /** The deployment’s id once signed with `nonce`; the id of the upgraded one for an upgrade; null without an owner. */
  deployment: hex32.nullable(),
  owner: ownerSchema.nullable(),
  /** For an upgrade: what the new version may do that the old one may not, and the reverse. */
  change: z
    .object({
      bundleId: contentId,
      same: z.boolean(),
      permissions: z.array(permissionChangeSchema),
      feeds: z.array(feedChangeSchema),
      terms: deploymentTermsSchema,
    })
    .nullable(),
  warnings: z.array(z.object({ code: z.string(), message: z.string(), remedy: z.string() })),
})
export type Quote = z.output<typeof quoteSchema>
