import { sha256 } from '@noble/hashes/sha2.js'
import { bytesToHex, utf8ToBytes } from '@noble/hashes/utils.js'
import * as z from 'zod'
import { canonicalJson, Fault, type HttpReply, type HttpRequest, hostOf, truncate } from '../../../../bricks/kit'
import { formatQuery, parseQuery } from '../../../../bricks/kit/standards/url/query'
import { base64 } from '../base64'
import type { Token, TokenRefusal } from './grant'
import { mayRejectToken } from './rejects-token'
import type { Session } from './session'

type Oauth = NonNullable<HttpRequest['oauth']>

const MAX_REPLY_BYTES = 65_536
/** How long a token is reused if the server does not say when it expires. */
const DEFAULT_LIFETIME_S = 3600
/** A token is replaced this long before it expires, or after nine tenths of a shorter life, so that it does not expire on its way. */
const EXPIRY_MARGIN_MS = 30_000
/** A token request may take this much longer than its timeout, because the worker’s own rate limiter can hold it first. */
const WAIT_SLACK_MS = 4000

const text = z.string().optional().catch(undefined)
const replySchema = z
  .object({
    access_token: text,
    token_type: text,
    // Some servers send the number as a string.
    expires_in: z.coerce.number().positive().optional().catch(undefined),
    error: text,
    error_description: text,
  })
  .catch({})

const hashOf = (parts: unknown[]): string => bytesToHex(sha256(utf8ToBytes(canonicalJson(parts))))

/**
 * Sends a request with an access token of the client credentials grant (RFC 6749, section 4.4). A refused token is replaced, unless renewals
 * are backing off, and the request is sent once more. One with effects is repeated only after a 401, the one status that rules out that
 * it was carried out. @throws {Fault} `oauth_refused`, `oauth_failed`.
 */
export async function sendWithToken(request: HttpRequest, oauth: Oauth, session: Session): Promise<HttpReply> {
  const { method, url, body = '', statusOnly: hasEffects, delayMs = 0, timeoutMs, maxQueueMs = 0 } = request
  const credentials = hashOf([oauth, request.certificate ?? ''])
  // Each message has another body, but all those to one URL show whether a renewal has helped.
  const requestHash = hashOf([method, url, hasEffects ? '' : body])
  const maxWaitMs = delayMs + timeoutMs + maxQueueMs + WAIT_SLACK_MS
  const obtain = (refusal?: TokenRefusal) =>
    session.tokens.obtain(credentials, { nowMs: session.nowMs(), maxWaitMs, ...(refusal && { refusal }) }, () =>
      requestToken(request, oauth, session),
    )
  async function sendWith(token: string) {
    session.conceal(token)
    const reply = await session.send({ ...request, headers: { ...request.headers, authorization: `Bearer ${token}` } })
    const isRejected = mayRejectToken(request, reply)
    if (reply.status < 400 && !isRejected) session.tokens.accept(credentials, { token, request: requestHash })
    return { reply, isRejected }
  }

  const token = await obtain()
  const { reply, isRejected } = await sendWith(token)
  const { status } = reply
  if (!isRejected) return reply
  const next = await obtain({ token, request: requestHash, status, hasEffects }).catch((error: unknown) => {
    // Another status may have nothing to do with the token, so a failed renewal must not hide the API’s answer.
    if (status === 401) throw error
    return token
  })
  return next === token || (hasEffects && status !== 401) ? reply : (await sendWith(next)).reply
}

async function requestToken({ certificate, timeoutMs }: HttpRequest, oauth: Oauth, session: Session): Promise<Token> {
  const { tokenUrl, clientId, clientSecret, fields, inBody } = oauth
  const usesBasic = !inBody && clientSecret !== ''
  // Both parts are form-encoded before they are joined (RFC 6749, section 2.3.1).
  const basic = base64(utf8ToBytes(formatQuery([[clientId, clientSecret]]).replace('=', ':')))
  const client = usesBasic ? {} : { client_id: clientId, ...(clientSecret ? { client_secret: clientSecret } : {}) }
  const fromMs = session.nowMs()
  const { status, body } = await session.send({
    method: 'POST',
    url: tokenUrl,
    headers: {
      accept: 'application/json',
      'content-type': 'application/x-www-form-urlencoded',
      ...(usesBasic && { authorization: `Basic ${basic}` }),
    },
    body: formatQuery(Object.entries({ grant_type: 'client_credentials', ...fields, ...client })),
    ...(certificate ? { certificate } : {}),
    timeoutMs,
    maxBytes: MAX_REPLY_BYTES,
    statusOnly: true,
    repeatOnRedirect: true,
    detectMutualTls: true,
  })
  const reply = replySchema.parse(parseBody(body))
  const { access_token: value, token_type: type = '', expires_in: lifetimeS = DEFAULT_LIFETIME_S } = reply
  const subject = `The token URL at ${hostOf(tokenUrl)}`
  if (status >= 300 || !value) {
    // Only the standard error fields are quoted, because any other may hold a token. They are masked before they are cut.
    const quoted = value ? '' : [reply.error, reply.error_description].filter(Boolean).join(': ').replaceAll(basic, '…')
    const detail = quoted ? `: “${truncate(session.mask(quoted).replace(/\s+/g, ' '), 200)}”` : ' without an access token'
    throw tokenFault(`${subject} answered ${status}${detail}.`, status, reply.error !== undefined)
  }
  if (!/^[!-~]{8,16000}$/.test(value) || /^(?:mac|dpop)$/i.test(type))
    throw new Fault('oauth_failed', `${subject} issued a token that cannot be used.`, {
      remedy: 'Ask the provider for bearer tokens. They need at least 8 characters, so that they can be masked in responses.',
    })
  return { value, fromMs, untilMs: fromMs + Math.max(lifetimeS * 1000 - EXPIRY_MARGIN_MS, lifetimeS * 900) }
}

/** Some servers answer with a form instead of JSON. */
function parseBody(body: string): unknown {
  try {
    return JSON.parse(body)
  } catch {
    return Object.fromEntries(parseQuery(body.trim()))
  }
}

function tokenFault(message: string, status: number, namesError: boolean): Fault {
  if (status >= 500 || status === 408 || status === 429)
    return new Fault('oauth_failed', message, { remedy: 'This may be temporary. Check the provider’s status and its limits.', retry: true })
  if (status === 400 || status === 401 || status === 403 || (status === 200 && namesError))
    return new Fault('oauth_refused', message, {
      remedy:
        'Check the client ID, the secret and “Scope”. Some servers need an audience in “Token fields”, or the credentials in the body.',
    })
  return new Fault('oauth_failed', message, { remedy: 'Check “Token URL”: it must be the token endpoint, not the login page.' })
}
