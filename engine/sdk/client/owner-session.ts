import { signInText } from '../../protocol/deploy/sign-in-text'
import { isSameSite, siteOf } from '../../protocol/deploy/site'
import { ApiError } from './api-error'
import { OPERATIONS } from './operations.gen'
import type { ClientOptions, Send } from './transport'

const MINUTE_MS = 60_000
/** Whoever has the signature can open a session until it expires, so it is short-lived, and the client signs again. */
const SESSION_MS = 15 * MINUTE_MS
const MAX_CLOCK_SKEW_MS = 60 * MINUTE_MS
const TEXT_VERSIONS = { secrets: 2, runs: 3, publishing: 4, status_pages: 5 } as const

/** Makes `send` open an owner session before its first call, and again when the session ends. Concurrent calls share one sign-in. */
export function withOwnerSession(send: Send, { url, owner, ownerScope = 'secrets' }: ClientOptions): Send {
  if (!owner) return send
  if (!Object.hasOwn(TEXT_VERSIONS, ownerScope)) throw new TypeError(`ownerScope must be one of ${Object.keys(TEXT_VERSIONS).join(', ')}.`)
  let renewAtMs = 0
  let opening: Promise<void> | undefined

  const open = async () => {
    const startMs = Date.now()
    await signIn(send, owner, TEXT_VERSIONS[ownerScope], siteOf(String(url)))
    renewAtMs = startMs + SESSION_MS - MINUTE_MS
  }

  return async (operation, input, call) => {
    if (operation === OPERATIONS.closeOwnerSession) {
      renewAtMs = 0
      return send(operation, input, call)
    }
    for (let isRetry = false; ; isRetry = true) {
      call?.signal?.throwIfAborted()
      if (Date.now() >= renewAtMs) {
        opening ??= open().finally(() => {
          opening = undefined
        })
        await unlessAborted(opening, call?.signal)
      }
      try {
        return await send(operation, input, call)
      } catch (error) {
        if (isRetry || !(error instanceof ApiError) || error.code !== 'owner_session_missing') throw error
        renewAtMs = 0
      }
    }
  }
}

async function signIn(
  send: Send,
  owner: NonNullable<ClientOptions['owner']>,
  version: 2 | 3 | 4 | 5,
  origin: string | undefined,
): Promise<void> {
  const { address } = owner
  const [{ instance }, { key, nowMs, signInSite }] = await Promise.all([
    send(OPERATIONS.getHealth),
    send(OPERATIONS.getOwner, { params: { key: address } }),
  ])
  if (instance === null)
    throw new ApiError('engine_down', 'The engine has not been started yet.', { remedy: 'Start it with “phat start”.', retry: true })
  // The server must not be able to add lines to the signed text, or obtain a signature that it can use much later.
  if (typeof instance !== 'string' || !/^[!-~]{1,80}$/.test(instance) || typeof nowMs !== 'number')
    throw new ApiError('reply_unexpected', 'The installation did not report a valid id and time.', { remedy: 'Check the URL.' })
  if (nowMs > Date.now() + MAX_CLOCK_SKEW_MS)
    throw new ApiError('act_expired', 'The installation’s clock is more than an hour ahead of this machine’s.', {
      remedy: 'Correct the clock that is wrong.',
    })
  const expiryMs = Math.ceil((nowMs + SESSION_MS) / MINUTE_MS) * MINUTE_MS
  // The text names only the site that this client calls, so that a server cannot obtain a text that names another. It names none for an
  // installation that expects another site.
  const isSiteAccepted = origin !== undefined && typeof signInSite === 'string' && isSameSite(origin, signInSite)
  const text = { version, address, ...(isSiteAccepted && { site: { origin, issuedMs: nowMs } }) }
  const signed = await owner.sign(new TextEncoder().encode(`<Bytes>${signInText(text, instance, expiryMs)}</Bytes>`))
  const signature = typeof signed === 'string' ? signed : `0x${Array.from(signed, (byte) => byte.toString(16).padStart(2, '0')).join('')}`
  await send(OPERATIONS.openOwnerSession, { body: { signIn: { instance, owner: key, expiryMs, text }, signature } })
}

/** Aborting one call must not fail the others that wait for the same sign-in. */
function unlessAborted(work: Promise<void>, signal: AbortSignal | undefined): Promise<void> {
  return new Promise((resolve, reject) => {
    const abort = () => reject(signal?.reason)
    signal?.addEventListener('abort', abort)
    work.then(resolve, reject).finally(() => signal?.removeEventListener('abort', abort))
  })
}
