import { HttpRequestError, TimeoutError } from 'viem'

/** The server at an RPC URL responded, but not like an EVM node. The message is a phrase that is shown after the host name. */
export class NotANode extends Error {
  override readonly name = 'NotANode'
}

/** Describes why a request got no valid response, as a phrase to show after the host name, such as “refuses connections”. */
export function describeNetworkError(error: unknown): string {
  const causes = [...causesOf(error)]
  return causes.findLast((cause) => cause instanceof NotANode)?.message ?? causes.map(describeCause).find(Boolean) ?? 'gave no answer'
}

function describeCause(cause: Error): string | undefined {
  if (cause instanceof TimeoutError) return 'did not answer in time'
  if (cause instanceof HttpRequestError && cause.status !== undefined) return `answered with HTTP status ${cause.status}`
  if (cause instanceof SyntaxError) return 'answered with something else than JSON'
  return 'code' in cause && typeof cause.code === 'string' ? SYSTEM_ERROR_PHRASES[cause.code] : undefined
}

const SYSTEM_ERROR_PHRASES: Readonly<Record<string, string>> = {
  ECONNREFUSED: 'refuses connections',
  ECONNRESET: 'broke the connection off',
  UND_ERR_SOCKET: 'broke the connection off',
  ENOTFOUND: 'is a name without an address',
  EAI_AGAIN: 'is a name that cannot be looked up now',
  ETIMEDOUT: 'did not answer in time',
  UND_ERR_CONNECT_TIMEOUT: 'did not answer in time',
  EHOSTUNREACH: 'cannot be reached from here',
  ENETUNREACH: 'cannot be reached from here',
}

function* causesOf(error: unknown): Generator<Error> {
  for (let cause = error; cause instanceof Error; cause = cause.cause) {
    yield cause
    // When a host name resolves to several IP addresses, an `AggregateError` holds one connection error for each.
    if (cause instanceof AggregateError) for (const one of cause.errors) if (one instanceof Error) yield one
  }
}
