import { HEALTH_LABELS, type HealthLabelKey, lastRunStateOf } from '@/app/_features/health/health-labels'
import type { PublicFeed, PublicState, PublicStatus } from '@/app/_schemas'
import { HEALTH_BY_OUTCOME } from '@/engine/core'

/** A state on the page or the badge. The JSON has only the public states, and `lastOutcome` beside them. */
export type ShownState = PublicState | Exclude<HealthLabelKey, 'upgraded'>

/** Each state with its name, its colour and its rank. A higher rank is worse, and only `healthy` is green. */
export const STATES = {
  healthy: { rank: 0, ...HEALTH_LABELS.healthy },
  on_demand: { rank: 1, label: 'No heartbeat', tone: 'neutral' },
  waiting: { rank: 2, ...HEALTH_LABELS.waiting },
  degraded: { rank: 3, ...HEALTH_LABELS.degraded },
  unwritten: { rank: 4, label: 'No value', tone: 'idle' },
  last_run_failed: { rank: 5, ...HEALTH_LABELS.last_run_failed },
  last_run_refused: { rank: 5, ...HEALTH_LABELS.last_run_refused },
  last_run_partly_settled: { rank: 5, ...HEALTH_LABELS.last_run_partly_settled },
  late: { rank: 6, ...HEALTH_LABELS.late },
  unknown: { rank: 7, label: 'Unknown', tone: 'idle' },
  stale: { rank: 8, label: 'Stale', tone: 'bad' },
  failing: { rank: 9, ...HEALTH_LABELS.failing },
  paused: { rank: 10, ...HEALTH_LABELS.paused },
  closed: { rank: 11, ...HEALTH_LABELS.closed },
} as const satisfies Record<ShownState, object>

type Lifetime = Pick<PublicStatus, 'asOfMs' | 'expiresMs'>
type Reply = Lifetime & Pick<PublicStatus, 'lastOutcome' | 'failureStatuses'>
type TimedFeed = Pick<PublicFeed, 'state' | 'staleAtMs'>

export const worstState = <State extends ShownState>(states: readonly State[]): State | 'healthy' =>
  states.reduce<State | 'healthy'>((worst, state) => (STATES[state].rank > STATES[worst].rank ? state : worst), 'healthy')

/** Whether a reply is too old to trust. One from the future counts too, because a clock that is behind would hide any age. */
export const isExpired = ({ asOfMs, expiresMs }: Lifetime, nowMs: number): boolean => Math.abs(nowMs - asOfMs) > expiresMs - asOfMs

export const isStale = ({ staleAtMs }: TimedFeed, nowMs: number): boolean => staleAtMs !== null && nowMs >= staleAtMs

/** An upgrade does not change the public state, which describes the values that consumers can read. */
const outcomeStateOf = ({ lastOutcome = 'succeeded', failureStatuses }: Reply): ShownState =>
  lastOutcome === 'failed' ? lastRunStateOf(failureStatuses) : HEALTH_BY_OUTCOME[lastOutcome]

/** Returns a feed’s state at `nowMs`, which may be long after the server built the reply. */
export function feedStateAt(reply: Reply, feed: TimedFeed, nowMs: number): ShownState {
  if (isExpired(reply, nowMs)) return 'unknown'
  return worstState([feed.state, outcomeStateOf(reply), isStale(feed, nowMs) ? 'stale' : 'healthy'])
}

/** Returns the state of a whole status page at `nowMs`. */
export const stateAt = (reply: Reply & { state: PublicState; feeds: readonly TimedFeed[] }, nowMs: number): ShownState =>
  isExpired(reply, nowMs) ? 'unknown' : worstState([reply.state, ...reply.feeds.map((feed) => feedStateAt(reply, feed, nowMs))])
