import type { Deployment, DeploymentTarget, FeedGroup, SubstrateTarget } from '@/app/_schemas'
import type { Tone } from '@/app/_ui/display/badge'
import { isSameAccount, proposedMove, writerOf } from './writers'

/** The states of a feed in a deployment’s table. A feed whose state is a problem is listed first. */
export const FEED_STATES = {
  moved: { label: 'Moved away', tone: 'bad' },
  not_moved: { label: 'Not moved here', tone: 'bad' },
  group_moved: { label: 'Group moved', tone: 'bad' },
  frozen: { label: 'Frozen', tone: 'bad' },
  failing: { label: 'Failing', tone: 'bad' },
  stopped: { label: 'Not being updated', tone: 'bad' },
  moving: { label: 'Move pending', tone: 'warn' },
  late: { label: 'Late', tone: 'warn' },
  at_risk: { label: 'May be affected', tone: 'warn' },
  unknown: { label: 'Unknown', tone: 'warn' },
  absent: { label: 'Not created yet', tone: 'idle' },
  empty: { label: 'No value yet', tone: 'idle' },
  paused: { label: 'Paused', tone: 'idle' },
  closed: { label: 'Closed', tone: 'idle' },
  sources_closed: { label: 'Sources closed', tone: 'neutral' },
  sources_waiting: { label: 'Sources waiting', tone: 'neutral' },
  on_demand: { label: 'No heartbeat', tone: 'neutral' },
  current: { label: 'Up to date', tone: 'ok' },
} as const satisfies Record<string, { label: string; tone: Tone }>

type Context = Pick<Deployment, 'status' | 'health' | 'feedGroups' | 'targets' | 'substrateTargets'>

/** The causes of failure that concern only some feeds, which have states of their own, or no feed. */
const NARROW_CAUSES = ['feeds_failing', 'open_items', 'safe_allowance_differs', 'safe_short_of_funds']
/** These also concern only some feeds, but health reports them in place of `runs_failing`. */
const BLOCKAGE_CAUSES = ['feed_not_moved', 'group_frozen', 'group_moved']
const RUN_CAUSES = ['engine_down', 'restore_unconfirmed', 'bricks_held', 'operators_offline', 'trigger_missing', 'trigger_failing']
const CHAIN_CAUSES = ['chain_down', 'chain_stalled', 'relayer_unfunded', 'account_not_open', 'budget_spent']

/** Returns what a deployment’s failure means for its feeds on `chain`. Health tells neither which chain fails, nor which part of a run. */
function failureStateOf({ health, targets, substrateTargets }: Context, chain: string): 'stopped' | 'at_risk' | undefined {
  const cause = health.state === 'failing' ? health.problem?.cause : undefined
  if (cause === undefined) return undefined
  const didLastRunWriteNothing = health.lastOutcome === 'failed' && health.failureStatuses?.[0] !== 'partly_settled'
  const isNarrow = NARROW_CAUSES.includes(cause) || (BLOCKAGE_CAUSES.includes(cause) && !didLastRunWriteNothing)
  if (isNarrow) return health.heldValues ? 'at_risk' : undefined
  if (cause === 'runs_failing') return health.failureStatuses?.includes('partly_settled') ? 'at_risk' : 'stopped'
  const isOnlyChain = [...targets, ...substrateTargets].every((target) => target.chain === chain)
  return RUN_CAUSES.includes(cause) || (CHAIN_CAUSES.includes(cause) && isOnlyChain) ? 'stopped' : 'at_risk'
}

/** Whether a group’s controller has given it another writer than the deployment. */
export const isGroupMoved = ({ control, forwarder }: FeedGroup): boolean => control !== null && !isSameAccount(control.writer, forwarder)

/** Returns the most urgent state of a feed. It is `current` only if its value is within its heartbeat, and nothing stops the next write. */
export function feedStateOf(deployment: Context, target: DeploymentTarget | SubstrateTarget, nowMs: number): keyof typeof FEED_STATES {
  const { status, health, feedGroups } = deployment
  const { feed } = target
  if (!feed || feed.now.state === 'unknown') return 'unknown'
  const evm = 'address' in target ? target : undefined
  const control = evm?.feed?.control
  if (control && !isSameAccount(control.writer, writerOf(evm))) return evm.feed?.isInherited ? 'not_moved' : 'moved'
  const group = evm?.group && feedGroups?.find(({ chain }) => chain === evm.chain)
  if (group && isGroupMoved(group)) return 'group_moved'
  if (group && group.state === 'frozen') return 'frozen'
  if (health.failingFeeds?.some(({ node }) => node === target.node)) return 'failing'
  const move = control && proposedMove(control)
  if (move && move.state !== 'expired') return 'moving'
  if (status !== 'running') return status
  if (feed.now.state !== 'live') return feed.now.state
  const failure = failureStateOf(deployment, target.chain)
  if (failure === 'stopped') return failure
  if (feed.staleAtMs !== undefined && nowMs >= feed.staleAtMs) return 'late'
  if (health.lateFeeds?.some(({ node, chain }) => node === target.node && chain === target.chain)) return 'late'
  if (failure) return failure
  if (group && group.state === 'unknown') return 'unknown'
  const sources = health.availability?.find(({ node }) => node === target.node)?.state ?? 'open'
  if (sources !== 'open') return `sources_${sources}`
  return feed.staleAtMs === undefined ? 'on_demand' : 'current'
}
