import * as z from 'zod'
import { committeeTermsSchema, consumerSchema, deploymentTermsSchema, HARMS, ownerKeySchema } from '@/engine/core'
import { permissionsSchema, settlementPointSchema } from './compile'
import { deploymentTargetSchema, generationSchema, namedOperatorSchema, substrateTargetSchema, substrateTokenSchema } from './deployments'
import { feedAddressSchema } from './feeds'
import { chainId, contentId, evmAddress, evmChainId, graphInput, hex32, hexBytes, substrateChainId, weiText } from './ids'
import { nodeSecretsSchema } from './operators'
import { ownerSchema } from './owners'
import { safeGrantSchema } from './safe-grants'

/** `POST quotes`: what a deployment would do, write and cost, before anything is signed. */
export const quoteRequestSchema = z.object({
  graph: graphInput,
  targets: deploymentTermsSchema.shape.targets,
  committee: z.union(committeeTermsSchema.options, 'Give n and minConfidence, or operators with a name and a lower-case address each.'),
  /** As in the terms: one entry for each target chain. With it the quote is for the second generation of contracts, else for the first. */
  chains: deploymentTermsSchema.shape.chains,
  /** As in the terms. With it the quote warns if reports could expire before they are written to a Substrate chain, or stay valid longer. */
  validityMs: deploymentTermsSchema.shape.validityMs.optional(),
  /** As in the terms. With it the quote warns of what the state’s reset may repeat. */
  stateFrom: deploymentTermsSchema.shape.stateFrom,
  /** As in the terms. Without it, an upgrade keeps those seals of the running version that its workflow still uses. */
  sealed: deploymentTermsSchema.shape.sealed,
  approvers: deploymentTermsSchema.shape.approvers,
  /** Quotes an upgrade with this term if it applies. The reply says whether it does. */
  carriesState: deploymentTermsSchema.shape.carriesState,
  /** What will read the feeds, which are then checked for it. An upgrade defaults to its deployment’s consumer. */
  consumer: consumerSchema.optional(),
  owner: ownerKeySchema.optional(),
  /** The deployment to upgrade; its permissions are compared. */
  deployment: hex32.optional(),
  /** The calldata of a dry run, by node. Without it, a node’s targets are checked with placeholder arguments. */
  calls: z.record(z.string(), hexBytes).optional(),
  /** The items in a pay list’s reports before the one in `calls`, by node. They are compared with what the Safe’s other jobs have paid. */
  earlierItems: z.record(z.string(), z.array(z.object({ key: hex32, callsHash: hexBytes }))).optional(),
})

/** Whether a target contract would accept the deployment’s call now. `unknown` means that the check could not decide. */
const targetCheckSchema = z.object({
  state: z.enum(['ok', 'failed', 'unknown']),
  code: z.string().optional(),
  message: z.string(),
  remedy: z.string().optional(),
})
export type TargetCheck = z.output<typeof targetCheckSchema>

/** The request load that the deployment puts on one host. */
export const hostLoadSchema = z.object({
  host: z.string(),
  perRun: z.number(),
  /** Requests a minute at the schedule; null for a trigger without one. */
  perMinute: z.number().nullable(),
  /** Requests in 30 days at the schedule, less those that a cache serves. Without a schedule, it has only a polling trigger’s own. */
  perMonth: z.number().optional(),
  /** Set if the trigger has no schedule, so that each run adds `perRun` to `perMonth`. */
  isPerRunExtra: z.literal(true).optional(),
  /** The limit that the source publishes, per client address. */
  limit: z.object({ perMinute: z.number(), documentation: z.url() }).nullable(),
  over: z.boolean(),
})
export type HostLoad = z.output<typeof hostLoadSchema>

/** The estimated requests to an EVM chain’s RPC URLs, if no other deployment uses the chain. Pages and operators’ nodes are left out. */
const rpcRequestsSchema = z.object({
  chain: evmChainId,
  name: z.string(),
  /** The requests of a run that makes every write. */
  perRun: z.number(),
  /** The requests of 30 days in which every write is skipped that can be. Without a schedule, those of 30 days without a run. */
  perMonthAtLeast: z.number(),
  /** The requests of 30 days in which every run makes every write; null without a schedule. */
  perMonthAtMost: z.number().nullable(),
})
export type RpcRequests = z.output<typeof rpcRequestsSchema>

const feedPriceSchema = z.object({ gasPerWrite: z.int(), weiPerWrite: weiText.nullable() })

/** What a chain’s feeds would cost with each choice of group and history. Thresholds are tried on simulated prices, and one-time costs are left out. */
const feedChoicesSchema = z.object({
  /** The average number of feeds that are due in a run that writes. */
  dueTogether: z.number(),
  /** Null without a schedule, or if a write depends on a condition. */
  valuesPerYear: z.int().nullable(),
  isGroupCheaper: z.boolean(),
  options: z.array(z.object({ group: z.boolean(), keepsAll: z.boolean(), gasPerValue: z.int(), weiPerYear: weiText.nullable() })),
})
export type FeedChoices = z.output<typeof feedChoicesSchema>

const listSizeSchema = z.object({
  node: z.string(),
  /** How many rows the list paid when it was confirmed. If that is unknown, it is null, and one transaction is assumed. */
  payments: z.int().nullable(),
  itemsPerWrite: z.int(),
  /** The transactions of a run that pays them all. */
  writes: z.int(),
})
export type ListSize = z.output<typeof listSizeSchema>

/** The deployment’s cost on one chain. Amounts are in wei of the chain’s native coin. */
export const chainCostSchema = z.object({
  chain: evmChainId,
  name: z.string(),
  symbol: z.string(),
  local: z.boolean(),
  /** A pay list counts with each of its transactions. */
  writesPerRun: z.int(),
  /** With a pay list: the items of one transaction. A write is priced as a full one. */
  itemsPerWrite: z.int().exactOptional(),
  /** The pay lists. The first write, a day and a month count all of their transactions in each run. */
  lists: z.array(listSizeSchema).exactOptional(),
  /** For a feed in a group, this is its share of a run in which all of the group’s feeds are due. */
  gasPerWrite: z.int(),
  gasPriceWei: weiText.nullable(),
  weiPerWrite: weiText.nullable(),
  /** Gas of all transactions of the first write: creating the feeds and their group, registering the committee and writing the values. */
  gasPerFirstWrite: z.int(),
  weiPerFirstWrite: weiText.nullable(),
  /** The cost of registering a day’s committee, on each day with a write. Absent with named operators, who are registered once. */
  rotation: z.object({ gas: z.int(), wei: weiText.nullable() }).exactOptional(),
  weiPerDayAtMost: weiText.nullable(),
  /** The cost of 30 days in which only the schedule and the heartbeat cause writes, which a group sends together; null if neither guarantees a write. */
  weiPerMonthAtLeast: weiText.nullable(),
  /** The cost of 30 days in which every run writes to every target. A list’s further transactions count at most once a day. */
  weiPerMonthAtMost: weiText.nullable(),
  /**
   * Second generation only: the cost of one write to a feed that stores the last 16 rounds, from its 17th round on, and to one that stores
   * every round.
   */
  history: z.object({ last16: feedPriceSchema, full: feedPriceSchema }).exactOptional(),
  /** Second generation with feeds only: each feed’s gas without a group and with one, and a group’s transactions, if all feeds are due. */
  grouping: z.object({ separateGas: z.int(), groupedGas: z.int(), transactions: z.int() }).exactOptional(),
  /** Second generation with feeds only. */
  choices: feedChoicesSchema.exactOptional(),
  /** Present if a group writes the chain’s feeds: their number, and the cost of a run in which one of them is due, or all. */
  group: z.object({ feeds: z.int(), oneDue: feedPriceSchema, allDue: feedPriceSchema }).exactOptional(),
  /** What one coin of the chain costs in US dollars, as a decimal. */
  coinUsd: z.string().nullable(),
  relayer: z.object({ address: evmAddress, balanceWei: weiText.nullable(), low: z.boolean(), howToFund: z.string() }).nullable(),
})
export type ChainCost = z.output<typeof chainCostSchema>

/** Estimates for a deployment in which nothing fails. A time is null if a chain’s pace could not be measured. */
const timingSchema = z.object({
  /** The time from a change, event or message to the block with its write. `chain` is null for a workflow without writes. */
  reactions: z.array(z.object({ chain: z.string().nullable(), withinMs: z.number().nullable() })),
  /** The shortest time between two runs that act. */
  everyMs: z.number().nullable(),
  /** The same in words, with the reason for any long wait. */
  lines: z.array(z.string()),
  /** How far a swap, a donation or a wrong source can move the value. Absent unless the workflow reads pools or rates. */
  bounds: z.array(z.string()).optional(),
  /** The bricks that can wait for confirmations. `confirmations` is null while one waits for finality, and fewer than `minConfirmations` are not advised. */
  choices: z.array(
    z.object({ node: z.string(), title: z.string(), confirmations: z.int().nullable(), minConfirmations: z.int(), risk: z.string() }),
  ),
})

const warningSchema = z.object({ code: z.string(), message: z.string(), remedy: z.string() })

/** A warning about a deployment. It never makes a request fail. */
export const deploymentWarningSchema = warningSchema.extend({
  /** The chain whose entry in `terms.chains` the warning is about. */
  chain: chainId.exactOptional(),
  /** In a quote: what the version harms. Whoever signs should accept each warning about `consumers` or `state` first. */
  harm: z.enum(HARMS).exactOptional(),
  /** The deploy sheet lets the owner sign only after confirming this warning. Other clients should show it prominently. */
  needsConfirmation: z.literal(true).exactOptional(),
  /** For the warnings about state: the running version’s brick that has it. */
  node: z.string().exactOptional(),
  /** For `state_discarded` and `state_restarted`: the brick `id` would keep its state if it were deployed under `formerId`. */
  renamed: z.object({ id: z.string(), formerId: z.string() }).exactOptional(),
})
export type DeploymentWarning = z.output<typeof deploymentWarningSchema>

/** The deployment’s cost on one Substrate chain. Amounts are estimates, in planck of the chain’s token. */
const substrateCostSchema = z.object({
  chain: substrateChainId,
  name: z.string(),
  token: substrateTokenSchema,
  local: z.boolean(),
  writesPerRun: z.int(),
  /** Null if the chain did not respond. */
  fees: z
    .object({
      /** The fees of opening the deployment’s account; 0 if it is open already. */
      openingPlanck: weiText,
      /** What the chain holds for the account, its collection and its feeds. */
      depositPlanck: weiText,
      /** The fees of one update, which carries all of a run’s writes to this chain. */
      updatePlanck: weiText,
      /** The fees of the daily handover to the next simulated committee; 0 with named operators. */
      rotationPlanck: weiText,
      /** The cost of a day on which every run writes. Null if nothing limits the number of runs. */
      perDayAtMostPlanck: weiText.nullable(),
    })
    .nullable(),
  /** The XCM delivery fees of one run, which the sending account pays and `fees` leaves out. Null if unknown, and absent without XCM. */
  deliveryFeePlanck: weiText.nullable().exactOptional(),
  /** The estimated time from a run’s attestation until its update is final. */
  updateMs: z.int(),
  /** A validity that leaves time for a handover, an update and retries. */
  proposedValidityMs: z.int(),
  /** The account that pays, as SS58. Null until an engine has started. */
  relayer: z.object({ address: z.string(), balancePlanck: weiText.nullable() }).nullable(),
  /** The quote’s top-level `warnings` include these. */
  warnings: z.array(warningSchema),
})
export type SubstrateCost = z.output<typeof substrateCostSchema>

/**
 * One permission of a new version, compared with the running version. For a limit, `what` is its name and `now` and `was` are its values.
 */
export const permissionChangeSchema = z.object({
  kind: z.enum(['host', 'chain', 'secret', 'trust', 'consumer', 'write', 'target', 'effect', 'limit']),
  what: z.string(),
  state: z.enum(['added', 'removed', 'kept']),
  now: z.int().optional(),
  was: z.int().optional(),
})
export type PermissionChange = z.output<typeof permissionChangeSchema>

const versionFeedSchema = z.object({
  address: feedAddressSchema,
  decimals: z.int(),
  description: z.string(),
  /** The type of the feed’s values, such as `price(ETH/USD)`. */
  values: z.string(),
})

/**
 * One feed of a new version, compared with the running version. Equal addresses mean the same feed; otherwise the old feed is no longer
 * written. `now` is null for a feed without a successor, and `was` for a feed without a predecessor.
 */
export const feedChangeSchema = z.object({
  node: z.string(),
  chain: chainId,
  chainName: z.string(),
  was: versionFeedSchema.nullable(),
  now: versionFeedSchema.nullable(),
})
export type FeedChange = z.output<typeof feedChangeSchema>

/** The latency between workers and the workflow’s data sources. Latencies are simulated. */
const reachSchema = z.object({
  /** Sources with an unknown location. They are excluded from the latencies. */
  unplaced: z.array(z.string()),
  /**
   * The regions that have workers of the requested confidence level, with the stake that weights their draw. `latencyMs` is null if no
   * source has a known location.
   */
  regions: z.array(z.object({ region: z.string(), eligible: z.int(), stakePha: z.int(), latencyMs: z.number().nullable() })),
})
export type Reach = z.output<typeof reachSchema>

/** Reply of `POST quotes`. */
export const quoteSchema = z.object({
  instance: z.string(),
  bundleId: contentId,
  generation: generationSchema,
  /** The `founders` of the act that creates the deployment. Null for the first generation, and for an upgrade. */
  founders: z.array(evmAddress).nullable(),
  /**
   * The operators that the request names, and all others that it could name, with what each lacks to run the workflow. Empty for the first
   * generation.
   */
  operators: z.array(
    namedOperatorSchema.extend({
      isNamed: z.boolean(),
      lacks: z.array(z.string()),
      commands: z
        .array(z.string())
        .exactOptional()
        .meta({ description: 'The commands with which its operator sets the secrets that it lacks.' }),
    }),
  ),
  nodeSecrets: nodeSecretsSchema,
  /** For a second-generation upgrade: the version of the newest state, which the terms may name as `stateFrom`. */
  stateVersion: z.int().nullable(),
  /** Present if the request offered this term and the quote assumes it. Sign it to keep the state in the change to operators. */
  carriesState: deploymentTermsSchema.shape.carriesState,
  /** The version’s seals, if it has any. Take only their names from here, and sign the entries of the running version’s signed terms. */
  sealed: deploymentTermsSchema.shape.sealed,
  permissions: permissionsSchema,
  /** For a second-generation upgrade: the hashes of the actions that a change of approvers or owner must keep valid. */
  earlierActs: z.array(hex32).optional(),
  settlements: z.array(settlementPointSchema),
  /** Addresses of feeds, groups and routers are null while no owner is named, since they depend on the owner. Only contracts have a `check`; feeds do not. */
  targets: z.array(
    deploymentTargetSchema.extend({
      address: evmAddress.nullable(),
      forwarder: evmAddress.nullable(),
      group: evmAddress.nullable().optional(),
      check: targetCheckSchema.optional(),
    }),
  ),
  /** The targets on Substrate chains, which `targets` does not include. */
  substrateTargets: z.array(substrateTargetSchema),
  /** Present if the version spends from a Safe, or an earlier one still may. The top-level `warnings` include the findings. */
  safeGrants: z.array(safeGrantSchema).exactOptional(),
  /** With named operators, `eligible` counts those that lack nothing. */
  committee: z.object({ n: z.int(), f: z.int(), q: z.int(), eligible: z.int(), rosterSize: z.int() }),
  reach: reachSchema,
  /** The test PHA staked on the other running deployments. While runs are queued, worker time is shared in proportion to stake. */
  othersPha: z.int(),
  schedule: z.object({ runsPerDay: z.number().nullable(), words: z.string() }),
  /**
   * Present for a chain trigger. `isBeyond`: the watched value is already past its threshold. The quote’s top-level `warnings` include
   * these warnings.
   */
  watch: z
    .object({
      chain: z.string(),
      chainName: z.string(),
      finality: z.union([z.enum(['finalized', 'safe']), z.int()]),
      mostRunsPerDay: z.number(),
      isBeyond: z.boolean(),
      warnings: z.array(warningSchema),
    })
    .exactOptional(),
  timing: timingSchema,
  hosts: z.array(hostLoadSchema),
  /** One entry for each EVM chain that the deployment uses, apart from the local chain and read-only chains. */
  rpcRequests: z.array(rpcRequestsSchema).optional(),
  /** A description of each effect that one worker performs after an agreement, such as sending a notification or storing a value. */
  effects: z.array(z.string()),
  /**
   * The secrets that the workflow sends. `state` is `unknown` unless the owner has signed in, and `host` if the owner’s secret is not bound
   * to all of `hosts`. `isOperatorsOwn` marks a secret that only operators’ nodes use: each has its own or a sealed one, and the owner stores none.
   */
  secrets: z.array(
    z.object({
      name: z.string(),
      hosts: z.array(z.string()),
      state: z.enum(['unknown', 'ready', 'missing', 'host']),
      isOperatorsOwn: z.literal(true).exactOptional(),
      clientId: z
        .string()
        .exactOptional()
        .meta({ description: 'The OAuth2 client whose secret every operator needs, because the workflow states its ID.' }),
    }),
  ),
  /** The costs on EVM chains. */
  costs: z.array(chainCostSchema),
  substrateCosts: z.array(substrateCostSchema),
  /**
   * The id that the deployment gets when it is signed with the owner’s next nonce, or the existing id for an upgrade. Null without an
   * owner.
   */
  deployment: hex32.nullable(),
  owner: ownerSchema.nullable(),
  /** For an upgrade: the differences between the new version and the running version. */
  change: z
    .object({
      bundleId: contentId,
      same: z.boolean(),
      permissions: z.array(permissionChangeSchema),
      feeds: z.array(feedChangeSchema),
      terms: deploymentTermsSchema,
    })
    .nullable(),
  warnings: z.array(deploymentWarningSchema),
})
export type Quote = z.output<typeof quoteSchema>
