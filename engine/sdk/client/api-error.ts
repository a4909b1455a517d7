interface Details {
  remedy: string
  status?: number | undefined
  retry?: boolean | undefined
  retryAfterMs?: number | undefined
  problem?: Record<string, unknown> | undefined
  cause?: unknown
}

/**
 * A failed call: a problem reply of the API, a reply that is not the API’s, or no reply.
 * @example
 * try {
 *   await client.getRun({ params: { id } })
 * } catch (error) {
 *   if (!(error instanceof ApiError) || error.code !== 'run_unknown') throw error
 * }
 */
export class ApiError extends Error {
  override readonly name = 'ApiError'
  /** The stable error code. */
  readonly code: string
  /** What to do. */
  readonly remedy: string
  /** The HTTP status; undefined if no reply arrived. */
  readonly status: number | undefined
  /** Whether the same request may succeed later. */
  readonly retry: boolean
  /** The reply’s `Retry-After` header. */
  readonly retryAfterMs: number | undefined
  /** The whole problem document, with fields such as `errors`; undefined if the API sent none. */
  readonly problem: Record<string, unknown> | undefined

  constructor(code: string, message: string, details: Details) {
    super(message, details.cause === undefined ? {} : { cause: details.cause })
    this.code = code
    this.remedy = details.remedy
    this.status = details.status
    this.retry = details.retry ?? false
    this.retryAfterMs = details.retryAfterMs
    this.problem = details.problem
  }
}
