import { HttpRequestError, TimeoutError } from 'viem'
import type { FaultFacts } from '../../../bricks/kit/fault'

type NetworkFacts = Pick<FaultFacts, 'isTimeout' | 'httpStatus'>

/** Why a request got no valid response. `phrase` is shown after the host name, such as “refuses connections”. */
interface NetworkFailure extends NetworkFacts {
  phrase: string
}

/** The server at an RPC URL responded, but not like a chain’s node. The message is a phrase that is shown after the host name. */
export class NotANode extends Error {
  override readonly name = 'NotANode'

  constructor(
    phrase: string,
    readonly facts: NetworkFacts = {},
  ) {
    super(phrase)
  }
}

const GATEWAY_TIMEOUT = 504
const TIMEOUT_CODES = ['ETIMEDOUT', 'UND_ERR_CONNECT_TIMEOUT']

export const TIMEOUT_FAILURE: NetworkFailure = { phrase: 'timed out', isTimeout: true }

/** Finds out why a request got no valid response. */
export function readNetworkError(error: unknown): NetworkFailure {
  const causes = [...causesOf(error)]
  const notANode = causes.findLast((cause) => cause instanceof NotANode)
  if (notANode) return { phrase: notANode.message, ...notANode.facts }
  return causes.map(readCause).find(Boolean) ?? { phrase: 'did not respond' }
}

/** Describes why a request got no valid response, as a phrase to show after the host name. */
export const describeNetworkError = (error: unknown): string => readNetworkError(error).phrase

function readCause(cause: Error): NetworkFailure | undefined {
  const code = 'code' in cause && typeof cause.code === 'string' ? cause.code : ''
  if (cause instanceof TimeoutError || TIMEOUT_CODES.includes(code)) return TIMEOUT_FAILURE
  if (cause instanceof HttpRequestError && cause.status !== undefined)
    return { phrase: `responded with HTTP status ${cause.status}`, httpStatus: cause.status, isTimeout: cause.status === GATEWAY_TIMEOUT }
  if (cause instanceof SyntaxError) return { phrase: 'did not respond with JSON' }
  const phrase = SYSTEM_ERROR_PHRASES[code]
  return phrase === undefined ? undefined : { phrase }
}

const SYSTEM_ERROR_PHRASES: Readonly<Record<string, string>> = {
  ECONNREFUSED: 'refuses connections',
  ECONNRESET: 'closed the connection',
  UND_ERR_SOCKET: 'closed the connection',
  ENOTFOUND: 'has no DNS record',
  EAI_AGAIN: 'cannot be resolved right now',
  EHOSTUNREACH: 'cannot be reached from here',
  ENETUNREACH: 'cannot be reached from here',
  PROXY_FAILED: 'cannot be reached through the outgoing proxy',
}

function* causesOf(error: unknown): Generator<Error> {
  for (let cause = error; cause instanceof Error; cause = cause.cause) {
    yield cause
    // When a host name resolves to several IP addresses, an `AggregateError` holds one connection error for each.
    if (cause instanceof AggregateError) for (const one of cause.errors) if (one instanceof Error) yield one
  }
}
