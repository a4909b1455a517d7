import * as z from 'zod'
import { approversSchema, committeePolicySchema, consumerSchema, keyChangesSchema, ownerKeySchema, signedActSchema } from '@/engine/core'
import { deploymentStatusSchema, healthStateSchema, operatorStopSchema } from '@/engine/protocol/record/statuses'
import { permissionsSchema } from './compile'
import { deploymentHealthSchema, gasSpentSchema } from './deployment-health'
import {
  abandonedFeedsSchema,
  feedControlSchema,
  feedGroupSchema,
  feedStateSchema,
  seenValueSchema,
  substrateFeedStateSchema,
} from './feeds'
import { findingSchema } from './findings'
import { chainId, contentId, evmAddress, evmChainId, hex32, substrateChainId, timeMs, weiText, workflowId } from './ids'
import { noticeSchema } from './notices'
import { usageScopeQuery } from './operator'
import { nodeSecretsSchema } from './operators'
import { nextPage, pageQuery } from './pages'
import { recoverabilitySchema } from './recoverability'
import { yourRole } from './roles'
import { runSourceSchema } from './run-sources'
import { runSummarySchema } from './runs'
import { requestProtocolSchema, watchSchema, wokenBySchema } from './watches'

export const deploymentParams = z.object({ id: hex32 })

const closedGapSchema = z.int().nullable().optional().meta({
  description: 'The longest time between two writes across a planned closure, such as a weekend. Null if the feed has none.',
})

const staleAtSchema = timeMs
  .optional()
  .meta({ description: 'From when the value is older than the feed’s heartbeat allows. Absent without either.' })

/** A feed or receiver contract that a deployment writes to. */
export const deploymentTargetSchema = z.object({
  node: z.string(),
  slot: z.int(),
  interface: z.string(),
  chain: evmChainId,
  chainName: z.string(),
  /** The feed’s or the receiver’s address. */
  address: evmAddress,
  /** The only caller that the target should trust. */
  forwarder: evmAddress,
  group: evmAddress.optional().meta({ description: 'Present if a feed group writes the feed. The group must then be the feed’s writer.' }),
  answers: requestProtocolSchema.optional().meta({ description: 'Present if the step answers the requests that this contract receives.' }),
  safe: evmAddress.optional().meta({ description: 'Present if the receiver is the module that makes calls from this Safe.' }),
  isSampleUpkeep: z.literal(true).optional().meta({ description: 'Present if the receiver is the local chain’s sample upkeep.' }),
  feed: z
    .object({
      decimals: z.int(),
      description: z.string(),
      now: feedStateSchema,
      /** The longest gap between two writes while the feed is open and nothing fails; null if no schedule or heartbeat bounds it. */
      writeGapMs: z.int().nullable(),
      closedGapMs: closedGapSchema,
      staleAtMs: staleAtSchema,
      /** Second generation only: whether this is an existing feed that the deployment takes over. */
      isInherited: z.boolean().exactOptional(),
      /** Second generation only. Null if the feed does not exist yet, or the chain did not respond. */
      control: feedControlSchema.nullable().exactOptional(),
    })
    .nullable(),
})
export type DeploymentTarget = z.output<typeof deploymentTargetSchema>

/** A feed that a deployment writes, or an extrinsic that it sends, on a Substrate chain. */
export const substrateTargetSchema = z.object({
  node: z.string(),
  slot: z.int(),
  chain: substrateChainId,
  chainName: z.string(),
  /** The extrinsic as `Pallet.call`; null for a feed. */
  call: z.string().nullable(),
  feed: z
    .object({
      /** The key of the feed’s attribute in the deployment’s collection. */
      key: hex32,
      decimals: z.int(),
      description: z.string(),
      now: substrateFeedStateSchema,
      writeGapMs: z.int().nullable(),
      closedGapMs: closedGapSchema,
      staleAtMs: staleAtSchema,
    })
    .nullable(),
})
export type SubstrateTarget = z.output<typeof substrateTargetSchema>

/** A Substrate chain’s token. An amount in planck is 10^`decimals` times the amount in tokens. */
export const substrateTokenSchema = z.object({ symbol: z.string(), decimals: z.int() })

/** A deployment’s account on one Substrate chain. Addresses are SS58 with the chain’s prefix, or the generic one if the chain was removed. */
const substrateAccountSchema = z.object({
  chain: substrateChainId,
  chainName: z.string(),
  /** Null if the chain was removed. */
  token: substrateTokenSchema.nullable(),
  status: z.enum(['opening', 'open', 'closed']),
  /** Null until the account has been created. */
  address: z.string().nullable(),
  /** The collection whose attributes are the feeds. Null until it has been created, and on a chain without an NFT pallet. */
  collection: z.int().nullable(),
  /** The pallet of the collection. Null if the chain has none, or did not respond. */
  pallet: z.enum(['Nfts', 'Uniques']).nullable(),
  /** The free balance, without deposits. Null if there is no account yet, or the chain did not respond. */
  balancePlanck: weiText.nullable(),
  /** Why the account cannot be opened, handed over or closed at the moment. */
  problem: z.string().nullable(),
  controller: z.string(),
  /** The controller of a newer version, until the committee has handed the account over to that version. */
  nextController: z.string().nullable(),
  /** The number of blocks between the controller’s announcement of a call and its execution. */
  controllerDelayBlocks: z.int(),
})
export type SubstrateAccount = z.output<typeof substrateAccountSchema>

/** The generation of contracts that a deployment uses for its whole life. */
export const generationSchema = z.literal([1, 2])

/** An operator that a deployment’s terms name. `isKnown` is false if its node may not connect to this installation. */
export const namedOperatorSchema = z.object({
  address: evmAddress,
  name: z.string(),
  isKnown: z.boolean(),
  isOnline: z.boolean(),
  seenMs: timeMs.nullable(),
})
export type NamedOperator = z.output<typeof namedOperatorSchema>

/**
 * Whether the anchor’s current signer set on a chain is the signed list of operators. `pending`: it is still an earlier committee, which
 * must keep running to hand over. `unopened`: no set is registered yet. `unknown`: the chain did not respond.
 */
const handoverSchema = z.object({ chain: evmChainId, chainName: z.string(), state: z.enum(['current', 'pending', 'unopened', 'unknown']) })
export type Handover = z.output<typeof handoverSchema>

/** A failure streak: the last `runs` runs of a deployment failed, were refused or settled only partly. */
export const failingSchema = z.object({
  runs: z.int(),
  /** When the first run of the streak ended. */
  sinceMs: timeMs,
  /** The error code of the last run. */
  code: z.string(),
  /** The error message of the last run. */
  reason: z.string(),
  remedy: z.string(),
  lastRunId: hex32,
})

/** A deployed brick of an earlier version, which today’s brick corrects or reads differently. `message` says what has changed. */
const outdatedBrickSchema = z.object({
  node: z.string(),
  brick: z.string(),
  title: z.string(),
  version: z.int(),
  newestVersion: z.int(),
  customBrick: z.string().optional().meta({ description: 'The name of the custom brick that it is inside.' }),
  message: z.string(),
})
export type OutdatedBrick = z.output<typeof outdatedBrickSchema>

/** The fields of a deployment that lists show. */
export const deploymentSummarySchema = z.object({
  id: hex32,
  name: z.string(),
  status: deploymentStatusSchema,
  health: deploymentHealthSchema,
  /** One entry for each EVM chain on which something was spent in the last 30 days. */
  gasSpent: z.array(gasSpentSchema),
  /** The same for Substrate chains. Absent if nothing was spent on any. */
  feesSpent: z.array(z.object({ chain: substrateChainId, todayPlanck: weiText, last30DaysPlanck: weiText })).optional(),
  /** Null unless an admin has paused or closed the deployment. */
  operatorStop: operatorStopSchema.nullable(),
  owner: ownerKeySchema,
  approvers: approversSchema.optional().meta({ description: 'Present if they must approve every action of the owner except a pause.' }),
  consumer: consumerSchema.optional().meta({ description: 'What reads its feeds, if someone has said so.' }),
  workflowId: workflowId.nullable(),
  version: z.int(),
  bundleId: contentId,
  stakePha: z.int(),
  committee: z.object({ n: z.int(), f: z.int(), q: z.int() }),
  /** The EVM chains that it writes to. */
  chains: z.array(evmChainId),
  /** The Substrate chains that it writes to. Absent if there are none. */
  substrateChains: z.array(substrateChainId).optional(),
  createdMs: timeMs,
  updatedMs: timeMs,
  /** When the next run is due. Null if the deployment is not running, has no schedule, or only polls for a chain trigger. */
  nextDueMs: timeMs.nullable(),
  /** Present only for a deployment with a chain trigger. */
  wokenBy: wokenBySchema.optional(),
  form: z
    .array(z.object({ name: z.string(), type: z.string() }))
    .optional()
    .meta({ description: 'The fields of its Form trigger, for which each `run` action has `values`.' }),
  scheduledOnly: z
    .literal(true)
    .optional()
    .meta({ description: 'Present if it draws from drand or pays for each scheduled time, and therefore refuses manual runs.' }),
  usesDemoData: z
    .literal(true)
    .optional()
    .meta({ description: 'Present if the newest version reads generated data from any source, or `feedValue` came from such data.' }),
  runs: z.int(),
  lastRun: runSummarySchema.nullable(),
  /**
   * The last value written to the feed and the run that wrote it, regardless of later runs. Null without a feed or before the first write.
   */
  feedValue: seenValueSchema.nullable(),
  /** Null until five runs in a row have failed. */
  failing: failingSchema.nullable(),
  /** Empty for a closed deployment. */
  outdatedBricks: z.array(outdatedBrickSchema),
  upgradedBundleId: z
    .string()
    .optional()
    .meta({ description: 'The id of the bundle that the deployed workflow gives with today’s bricks. Absent if that is `bundleId`.' }),
  overrulingRanges: z
    .array(outdatedBrickSchema.pick({ node: true, title: true, customBrick: true, message: true }))
    .optional()
    .meta({ description: 'The ranges that refuse a value although independent sources agree on it. Absent if there are none.' }),
  feedWarnings: z
    .array(z.object({ code: z.string(), message: z.string(), remedy: z.string() }))
    .optional()
    .meta({ description: 'What can make a feed’s price wrong, and needs an edit of the workflow. Absent if there is nothing.' }),
  recovery: recoverabilitySchema
    .optional()
    .meta({ description: 'Whether it would survive the loss of this installation. Present if it names operators and is not closed.' }),
})
export type DeploymentSummary = z.output<typeof deploymentSummarySchema>

/** `GET deployments`. Without `limit` the reply lists all deployments. */
export const deploymentListQuery = z.object({
  owner: ownerKeySchema.optional(),
  workflow: workflowId.optional(),
  status: deploymentStatusSchema.optional(),
  failing: z.stringbool().optional().meta({ description: 'Only those whose last five runs or more failed.' }),
  search: usageScopeQuery.shape.search,
  health: z
    .enum([...healthStateSchema.options, 'degraded'])
    .optional()
    .meta({ description: '`degraded` selects those of the `healthy` deployments that have a finding of that level.' }),
  chain: chainId.optional().meta({ description: 'Only those that write to this chain.' }),
  sort: z
    .enum(['created', 'name', 'health', 'lastWrite', 'gas'])
    .default('created')
    .meta({ description: '`gas` compares what was spent on `chain`, or without it on all EVM chains.' }),
  order: z
    .enum(['asc', 'desc'])
    .optional()
    .meta({ description: 'The default is `desc` for `created` and `gas`, else `asc`. Ascending health starts with `failing`.' }),
  counts: z.stringbool().optional().meta({ description: 'Adds `counts` to the reply.' }),
  ...pageQuery,
})
export type DeploymentListQuery = z.output<typeof deploymentListQuery>
export const deploymentListSchema = z.object({
  deployments: z.array(deploymentSummarySchema),
  cursor: nextPage,
  /** How many deployments in each state match all filters except `health`. */
  counts: z.record(healthStateSchema, z.int()).optional(),
  degradedCount: z.int().optional().meta({ description: 'How many of `counts.healthy` are degraded.' }),
})

/** `GET deployments/{id}`. */
export const deploymentSchema = deploymentSummarySchema.extend({
  role: yourRole,
  instance: z.string(),
  roundFields: z
    .array(z.string())
    .optional()
    .meta({ description: 'The fields of its `form` that name the round of a pay list. `reviewRounds` shows what such a run would pay.' }),
  currentValues: z
    .record(z.string(), z.string())
    .optional()
    .meta({ description: 'For each number of its `form`: the value of its feed, or else the last entry that was written.' }),
  /** The targets on EVM chains. */
  targets: z.array(deploymentTargetSchema),
  substrateTargets: z.array(substrateTargetSchema),
  feedGroups: z
    .array(feedGroupSchema)
    .optional()
    .meta({ description: 'One entry for each chain whose feeds a group writes. Absent if there is none.' }),
  earlierFeedGroups: z.array(feedGroupSchema).optional().meta({
    description: 'The groups that only earlier versions used, except those never created or moved away. Absent if there is none.',
  }),
  abandonedFeeds: abandonedFeedsSchema,
  /** One entry for each Substrate target chain, and for each earlier one on which the deployment has an account. */
  substrateAccounts: z.array(substrateAccountSchema),
  /** With named operators nothing is drawn: `n` is their number, and `minConfidence` is 5, which excludes nobody. */
  policy: committeePolicySchema,
  generation: generationSchema,
  /** Null if simulated workers run the deployment. */
  operators: z.array(namedOperatorSchema).nullable(),
  nodeSecrets: nodeSecretsSchema,
  /** One entry for each target chain, and for each earlier one on which the deployment is open. Empty without operators. */
  handovers: z.array(handoverSchema),
  hasThrowawayOwner: z
    .literal(true)
    .exactOptional()
    .meta({ description: 'Present if the owner’s key is known to exist only in a browser’s storage.' }),
  /** Set while the version is so new that a missing signer set or copy needs no action. */
  isRegistering: z.literal(true).exactOptional(),
  runtimeWarnings: recoverabilitySchema.shape.problems
    .exactOptional()
    .meta({ description: 'How its nodes can differ in their results, and whether a resume may exceed their request limits.' }),
  validityMs: z.int(),
  permissions: permissionsSchema,
  versions: z.array(
    z.object({ n: z.int(), bundleId: contentId, revision: z.int().nullable(), createdMs: timeMs, signed: signedActSchema }),
  ),
  keyChanges: keyChangesSchema
    .optional()
    .meta({ description: 'The actions that set its approvers and replaced its owners, oldest first. Absent if there are none.' }),
  /** The source workflow. `ahead` is true if the workflow has edits that are not deployed yet. */
  workflow: z.object({ id: workflowId, name: z.string(), revision: z.int(), ahead: z.boolean(), deleted: z.boolean() }).nullable(),
  /** The webhook of a deployment that messages trigger: its path, and an example shell command that sends a message. */
  hook: z
    .object({
      path: z.string(),
      example: z.string(),
      /** A known sending service, with instructions for entering the address there. `suffix` is appended to the path. */
      sender: z.object({ name: z.string(), setup: z.string(), suffix: z.string() }).nullable(),
      /** Whether the server holds the secret and can therefore sign a test message. */
      testable: z.boolean(),
    })
    .nullable(),
  watch: watchSchema.optional(),
  lastFailure: failingSchema.optional().meta({ description: 'Like `failing`, but present from the first failed run until one succeeds.' }),
  failedSources: z.array(runSourceSchema).optional().meta({ description: 'The sources that caused `lastFailure`, if they are known.' }),
  firstQueuedRun: runSummarySchema
    .pick({ id: true, number: true, reason: true })
    .optional()
    .meta({ description: 'The next run of `health.queue`. `reason` says what it waits for, and is empty while that is an earlier run.' }),
  /** The alerts for the owner, oldest first. */
  notices: z.array(noticeSchema),
  findings: z.array(findingSchema).optional().meta({ description: 'The findings of `health`, with their remedies and details.' }),
  /** Whether the owner has an alert channel for this deployment, or a default channel. */
  hasAlertChannel: z.boolean(),
  hasChecklist: z.boolean().optional(),
  usesSafe: z.literal(true).optional().meta({ description: 'Present if any of its versions makes calls from a Safe.' }),
  /** Whether a history of values can be replayed through the running version. */
  canBacktest: z.boolean(),
  /** Canonical text of the newest version’s bundle. */
  bundle: z.string(),
  /** The graph that the newest version’s bundle came from. */
  graph: z.json(),
})
export type Deployment = z.output<typeof deploymentSchema>
