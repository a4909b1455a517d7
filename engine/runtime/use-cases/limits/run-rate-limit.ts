import type { Hex } from 'viem'
import { Fault } from '../../../../bricks/kit'
import type { LimitReached, ManualRunOutcome, StartLimits, StartOutcome } from '../../../adapters/prisma/store'
import { MAX_QUEUE_LENGTH } from '../../../protocol/schedule/queue'
import { createLruCache } from '../../async/lru-cache'
import { createMinuteCounts, restOfMinuteMs } from './minute-counts'

/** The installation’s limits on the runs that webhooks and owners’ acts start. Schedules and chain triggers are not subject to them. */
export type RunLimits = Omit<StartLimits, 'perTrigger' | 'maxQueue'>

/** The deployment and the owner against whose limits a run is counted. */
export interface RunRequester {
  deployment: Hex
  owner: Hex
  /** The trigger’s own limit, if a webhook request starts the run. */
  messagesPerMinute?: number
}

/**
 * Applies the limits on starting runs, so that one deployment or owner cannot monopolise the installation. The store enforces them across
 * all processes. This gate counts the runs of its own process and remembers the store’s refusals, so that a flood costs no queries.
 */
export interface RunRateLimiter {
  limits: RunLimits
  /** Returns the fault if a limit is known to be reached, else undefined. */
  refusal(requester: RunRequester, atMs: number): Fault | undefined
  /** Calls `start` with the limits to enforce, and counts the run if one was stored. @throws {Fault} if `start` reports a limit. */
  count<Started extends StartOutcome | ManualRunOutcome>(
    requester: RunRequester,
    atMs: number,
    start: (limits: StartLimits) => Promise<Started | LimitReached>,
  ): Promise<Started>
}

interface RateLimit {
  name: LimitReached
  key: string
  max: number
  refuse(max: number, retryAfterMs: number): Fault
}

/** How long a deployment’s requests are refused without a query after the store found the backlog or its queue full. */
const BACKLOG_PAUSE_MS = 1_000
const BACKLOG_RETRY_AFTER_MS = 10_000

/** Creates the gate. Without `limits`, only the triggers’ own limits apply. */
export function createRunRateLimiter(limits: RunLimits = { perDeployment: Infinity, perOwner: Infinity }): RunRateLimiter {
  const counts = createMinuteCounts()
  const reached = createMinuteCounts()
  const full = createLruCache<{ atMs: number; fault(): Fault }>(10_000)
  const rateLimitsOf = ({ deployment, owner, messagesPerMinute = Infinity }: RunRequester): RateLimit[] => [
    { name: 'trigger_limit', key: `message/${deployment}`, max: messagesPerMinute, refuse: tooManyMessages },
    { name: 'deployment_limit', key: `deployment/${deployment}`, max: limits.perDeployment, refuse: deploymentLimitFault },
    { name: 'owner_limit', key: `owner/${owner}`, max: limits.perOwner, refuse: ownerLimitFault },
  ]
  // The key includes the limit, so that a new version with a higher limit is not refused for the rest of the minute.
  const reachedKey = ({ key, max }: RateLimit) => `${key}/${max}`

  function rememberRefusal(name: LimitReached, requester: RunRequester, atMs: number): Fault {
    const limit = rateLimitsOf(requester).find((one) => one.name === name)
    if (!limit) {
      const fault = name === 'queue_limit' ? queueFullFault : backlogFullFault
      full.set(requester.deployment, { atMs, fault })
      return fault()
    }
    reached.add(reachedKey(limit), atMs)
    return limit.refuse(limit.max, restOfMinuteMs(atMs))
  }

  return {
    limits,
    refusal(requester, atMs) {
      const limit = rateLimitsOf(requester).find((one) => counts.of(one.key, atMs) >= one.max || reached.of(reachedKey(one), atMs) > 0)
      if (limit) return limit.refuse(limit.max, restOfMinuteMs(atMs))
      const refused = full.get(requester.deployment)
      return refused && Math.abs(atMs - refused.atMs) < BACKLOG_PAUSE_MS ? refused.fault() : undefined
    },
    async count(requester, atMs, start) {
      const outcome = await start({ ...limits, perTrigger: requester.messagesPerMinute ?? Infinity, maxQueue: MAX_QUEUE_LENGTH })
      if (isLimit(outcome)) throw rememberRefusal(outcome, requester, atMs)
      // A run is counted only after it is stored. A request in flight may be a duplicate, or the next request may be a duplicate of it.
      if (outcome === 'created') for (const { key } of rateLimitsOf(requester)) counts.add(key, atMs)
      return outcome
    },
  }
}

const isLimit = (outcome: string): outcome is LimitReached => outcome.endsWith('_limit')

/** Builds the fault for a webhook request that exceeds its trigger’s rate limit. */
export const tooManyMessages = (max: number, retryAfterMs: number): Fault =>
  new Fault('too_many_messages', `The deployment’s rate limit of ${max} messages per minute is reached.`, {
    remedy: 'Send it again in the next minute, or raise the trigger’s limit and deploy again.',
    retry: true,
    retryAfterMs,
  })

const tooManyRuns = (of: 'deployment' | 'owner', variable: string) => (max: number, retryAfterMs: number) =>
  new Fault(
    'too_many_runs',
    `Webhooks and signed actions have started ${max} runs of this ${of} in this minute, which is the rate limit.`,
    {
      remedy: `Try again in the next minute. An admin can raise ${variable}.`,
      retry: true,
      retryAfterMs,
    },
  )
const deploymentLimitFault = tooManyRuns('deployment', 'PHAT_DEPLOYMENT_RUNS')
const ownerLimitFault = tooManyRuns('owner', 'PHAT_OWNER_RUNS')

const backlogFullFault = (): Fault =>
  new Fault('backlog_full', 'Too many runs are waiting for an engine, so no run was started.', {
    remedy: 'Try again later. An admin can check that an engine is running, add engines, or raise PHAT_MAX_BACKLOG.',
    retry: true,
    retryAfterMs: BACKLOG_RETRY_AFTER_MS,
  })

const queueFullFault = (): Fault =>
  new Fault(
    'queue_full',
    `The deployment’s queue holds ${MAX_QUEUE_LENGTH.toLocaleString('en-US')} messages, so this one was not stored.`,
    {
      remedy: 'Send it again later. The deployment’s page shows its owner what the queue is waiting for.',
      retry: true,
      retryAfterMs: BACKLOG_RETRY_AFTER_MS,
    },
  )
