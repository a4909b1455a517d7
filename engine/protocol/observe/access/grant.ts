import { addBounded } from './lru'

/** An access token, and the period in which it is reused, in Unix ms. */
export interface Token {
  value: string
  fromMs: number
  untilMs: number
}

/** One use of a token. `request` is a hash that is the same whenever that request is repeated. */
export interface TokenUse {
  token: string
  request: string
}

/** A use of a token that the API answered with an error. */
export interface TokenRefusal extends TokenUse {
  status: number
  /** The deployment or dry run that was refused. */
  scope?: string
  hasEffects?: boolean | undefined
}

interface Backoff {
  delayMs: number
  untilMs: number
  /** The request whose refusal caused the last renewal. */
  request: string
}

/** The tokens of one set of credentials. */
export interface Grant {
  current?: Token
  /** The requests that the API has accepted with the current token. */
  accepted: Set<string>
  /** The backoff of renewals for each scope and status, so that a URL that is always refused does not delay the renewal that another needs. */
  backoffs: Map<string, Backoff>
  /** When the allowance for renewals after other statuses than 401 is full again. */
  refilledMs: number
  /** How many renewals in a row have failed, and when the next may be tried. */
  failures?: { count: number; untilMs: number } | undefined
  /** The newest tokens, which are masked even after they were replaced. */
  issued: string[]
}

const FIRST_BACKOFF_MS = 300_000
/** An API that refuses every token then costs 180 a month, which is well within the 1,000 of Auth0’s free plan. */
const MAX_BACKOFF_MS = 4 * 3_600_000
/**
 * Such a status may have nothing to do with the token, as with a quota or an invalid message. This allows about 720 tokens a month.
 * A token that has served the same read for `provenMs` is replaced regardless, because its API may really end tokens that early.
 */
const DOUBTFUL_RENEWALS = { burst: 5, everyMs: 3_600_000, provenMs: 600_000 }
/** The backoff after failed renewals. It starts with the second failure, so that a brick’s retry can succeed. */
const FAILURE_BACKOFF_MS = { first: 30_000, max: 900_000 }
/** A query from another thread may be older than the token. If it is older by more than this, the clock was set back. */
const MAX_QUERY_AGE_MS = 30_000
const MAX_MASKED_TOKENS = 8
const MAX_ACCEPTED_REQUESTS = 256

export const createGrant = (): Grant => ({ accepted: new Set(), backoffs: new Map(), refilledMs: 0, issued: [] })

const backoffKeyOf = ({ scope = '', status }: TokenRefusal): string => `${scope} ${status}`

/**
 * Returns the token to use, or undefined if a new one is due. A refused token is kept during the backoff, unless the API has accepted it
 * for the same request before, which shows that it has been revoked since.
 */
export function usableToken(
  { current, accepted, backoffs, refilledMs, failures }: Grant,
  nowMs: number,
  refusal?: TokenRefusal,
): Token | undefined {
  if (!current || nowMs < current.fromMs - MAX_QUERY_AGE_MS || nowMs >= current.untilMs) return undefined
  if (refusal?.token !== current.value) return current
  const { burst, everyMs, provenMs } = DOUBTFUL_RENEWALS
  const isProven = !refusal.hasEffects && accepted.has(refusal.request) && nowMs - current.fromMs >= provenMs
  if (nowMs < (failures?.untilMs ?? 0) || (refusal.status !== 401 && !isProven && refilledMs - nowMs > (burst - 1) * everyMs))
    return current
  return !accepted.has(refusal.request) && nowMs < (backoffs.get(backoffKeyOf(refusal))?.untilMs ?? 0) ? current : undefined
}

/** Makes a token the current one. If it replaces a refused one, the backoff doubles until `recordAcceptance` shows that this has helped. */
export function recordToken(grant: Grant, token: Token, refusal?: TokenRefusal): void {
  grant.current = token
  grant.failures = undefined
  grant.accepted.clear()
  grant.issued = [...grant.issued.filter((value) => value !== token.value), token.value].slice(-MAX_MASKED_TOKENS)
  if (!refusal) return
  const { burst, everyMs } = DOUBTFUL_RENEWALS
  if (refusal.status !== 401)
    grant.refilledMs = Math.min(Math.max(grant.refilledMs, token.fromMs) + everyMs, token.fromMs + burst * everyMs)
  const last = grant.backoffs.get(backoffKeyOf(refusal))
  const delayMs = last ? Math.min(2 * last.delayMs, MAX_BACKOFF_MS) : FIRST_BACKOFF_MS
  grant.backoffs.set(backoffKeyOf(refusal), { delayMs, untilMs: token.fromMs + delayMs, request: refusal.request })
}

/** Delays the next renewal of a refused token. A token that has expired is always requested. */
export function recordFailure(grant: Grant, nowMs: number): void {
  const count = (grant.failures?.count ?? 0) + 1
  const delayMs = count === 1 ? 0 : Math.min(FAILURE_BACKOFF_MS.first * 2 ** (count - 2), FAILURE_BACKOFF_MS.max)
  grant.failures = { count, untilMs: nowMs + delayMs }
}

/** Ends only the backoff that this request has caused, because another deployment may still be refused with every token. */
export function recordAcceptance({ current, accepted, backoffs }: Grant, { token, request }: TokenUse): void {
  if (token !== current?.value) return
  addBounded(accepted, request, MAX_ACCEPTED_REQUESTS)
  for (const [key, backoff] of backoffs) if (backoff.request === request) backoffs.delete(key)
}
