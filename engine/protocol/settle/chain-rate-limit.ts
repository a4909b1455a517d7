import { Fault } from '../../../bricks/kit/fault'

/** How other programs word a rate limit. A fault quotes the error of the node or its provider. */
const RATE_LIMIT_ERROR = /rate.?limit|too many requests|\b429\b/i

/** Whether a chain’s node refused a request because it gets too many, so that a smaller request would not help. */
export function isChainRateLimit(error: unknown): boolean {
  const { facts, message } = Fault.from(error)
  return facts.httpStatus === 429 || RATE_LIMIT_ERROR.test(message)
}
