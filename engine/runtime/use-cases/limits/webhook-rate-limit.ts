import { Fault, type HandshakeResponse, type Value } from '../../../../bricks/kit'
import type { Clock } from '../../../interfaces'
import { createCpuThrottle } from './cpu-throttle'
import { createMinuteCounts, restOfMinuteMs } from './minute-counts'
import { type RunRateLimiter, type RunRequester, tooManyMessages } from './run-rate-limit'

/** The size of each allowance of requests, as a multiple of the runs that the trigger allows. */
export const REQUESTS_PER_RUN = 10

/** The share of the process’s time that failed verifications may take, once their deployments’ allowances are used up. */
export const FLOOD_CPU_SHARE = 0.25

/** The minimum number of requests per minute that are still examined at the run limit, because a duplicate should get its run id. */
const MIN_REQUESTS_AT_LIMIT = 10

/**
 * A trigger’s rate limit above this value is capped by the installation’s per-deployment limit. An owner therefore cannot make the process
 * verify more signatures at full speed than an admin has allowed for.
 */
const MAX_UNCAPPED_LIMIT = 600

type Sender = RunRequester & { messagesPerMinute: number }

/** A message that passed verification at `atMs`. Its duplicates have the same `triggerKey`. */
export interface VerifiedMessage {
  input: Value
  triggerKey: string
  atMs: number
}

type Verify = (atMs: number) => VerifiedMessage | HandshakeResponse

/**
 * The rate limiter for webhook requests. It is per process on purpose: it protects this process’s CPU, and sharing it would cost a query
 * for each invalid request.
 *
 * Only verified messages use the allowances for which a new message can be refused. Whether a request is genuine is unknown until it is
 * verified, so a flood of others is throttled instead of being refused unverified. The sender’s address plays no part.
 */
export interface WebhookRateLimiter {
  /**
   * Refuses a request before its body is read, if verified messages have used up their allowance.
   * @throws {Fault} `too_many_messages`, `too_many_runs`, `backlog_full`, `queue_full`.
   */
  checkAllowance(sender: Sender): void
  /**
   * Calls `verify`, and counts the request by its result.
   * @param signal aborts when the caller disconnects
   * @throws {Fault} those of `checkAllowance` and of `verify`.
   */
  admit(sender: Sender, verify: Verify, signal?: AbortSignal): Promise<VerifiedMessage | HandshakeResponse>
}

export function createWebhookRateLimiter(runs: Pick<RunRateLimiter, 'refusal' | 'limits'>, clock: Clock): WebhookRateLimiter {
  const cap = Math.max(MAX_UNCAPPED_LIMIT, runs.limits.perDeployment)
  const counts = createMinuteCounts()
  const throttle = createCpuThrottle(clock, FLOOD_CPU_SHARE)

  /** `late` counts messages after a run limit is reached, `repeated` further copies of a message, and `unverified` what anybody can send. */
  function allowanceOf(kind: 'new' | 'repeated' | 'late' | 'unverified', { deployment, messagesPerMinute }: Sender, atMs: number) {
    const key = `${kind}/${deployment}`
    const limit = Math.min(messagesPerMinute, cap)
    const max = kind === 'late' ? Math.max(limit, MIN_REQUESTS_AT_LIMIT) : limit * REQUESTS_PER_RUN
    return { limit, isUsedUp: counts.of(key, atMs) >= max, consume: () => counts.add(key, atMs) }
  }

  /** Returns whether a run limit is reached. @throws {Fault} if the allowance of verified messages is used up. */
  function requireAllowance(sender: Sender, atMs: number): boolean {
    const limitFault = runs.refusal(sender, atMs)
    const { isUsedUp, limit } = allowanceOf(limitFault ? 'late' : 'new', sender, atMs)
    if (isUsedUp) throw limitFault ?? tooManyMessages(limit, restOfMinuteMs(atMs))
    return limitFault !== undefined
  }

  /** Anybody who has seen a signed message can replay it, so further copies within a minute do not use the allowance of new messages. */
  function countMessage(sender: Sender, { triggerKey, atMs }: VerifiedMessage, isAtLimit: boolean) {
    const messageKey = `message/${sender.deployment}/${triggerKey}`
    const allowance = allowanceOf(isAtLimit ? 'late' : counts.of(messageKey, atMs) > 0 ? 'repeated' : 'new', sender, atMs)
    if (allowance.isUsedUp) throw floodFault('This request is a duplicate.', 'Repeat a message only after an error.', atMs)
    allowance.consume()
    counts.add(messageKey, atMs)
  }

  /** This function is synchronous, so that concurrent requests cannot overdraw an allowance. */
  function verifyAndCount(sender: Sender, verify: Verify, charge = () => {}) {
    const atMs = clock.nowMs()
    const isAtLimit = requireAllowance(sender, atMs)
    const unverified = allowanceOf('unverified', sender, atMs)
    const countUnverified = () => {
      unverified.consume()
      charge()
    }
    try {
      const result = verify(atMs)
      // Some handshakes must be answered without a signature.
      if ('triggerKey' in result) countMessage(sender, result, isAtLimit)
      else countUnverified()
      return result
    } catch (error) {
      countUnverified()
      const isFlood = unverified.isUsedUp && error instanceof Fault && error.code !== 'too_many_messages'
      throw isFlood ? floodFault(error.message, error.remedy, atMs) : error
    }
  }

  return {
    checkAllowance: (sender) => void requireAllowance(sender, clock.nowMs()),
    async admit(sender, verify, signal) {
      if (!allowanceOf('unverified', sender, clock.nowMs()).isUsedUp) return verifyAndCount(sender, verify)
      const result = await throttle.run((charge) => verifyAndCount(sender, verify, charge), signal)
      if (result) return result
      throw floodFault(
        'The sender of this request disconnected before it was verified.',
        'Block the invalid requests at a proxy.',
        clock.nowMs(),
      )
    },
  }
}

const floodFault = (reason: string, remedy: string, atMs: number): Fault =>
  new Fault('too_many_messages', `Too many requests in this minute were invalid or repeated. ${reason}`, {
    remedy,
    retry: true,
    retryAfterMs: restOfMinuteMs(atMs),
  })
