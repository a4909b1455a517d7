import { timingSafeEqual } from 'node:crypto'
import { MAX_SIGN_IN_MS, type OwnerKey, SIGN_IN_SCOPES, type SignInScope, scopeOf, verifySignIn } from '@/engine/core'
import { database } from '../database'
import { Refusal } from '../http/problem'
import type { Call, Reply } from '../http/use-case'
import { installation } from '../installation'
import { newId } from '../new-id'
import { readCookie, setCookie } from './cookies'
import { hashSecret } from './credential-rows'
import { lastRestore } from './restore-hold'
import { requireOwnSite } from './sign-in-site'

interface OwnerSession {
  id: string
  owner: OwnerKey
  scope: SignInScope
}

type HasHeaders = Pick<Request, 'headers'>

/** The cookie holds the owner, the expiry, the session id and an HMAC. */
const COOKIE = /^0x([0-9a-f]{40,64})\.(\d{1,16})\.([0-9a-z]{16})\.([0-9a-f]{64})$/

/**
 * Owner sessions are not stored. A sign-out is stored as a revoked credential of this kind, until every cookie of its session has expired.
 */
const SIGN_OUT = 'owner_sign_out'
const signOutHash = (sessionId: string): string => hashSecret(`${SIGN_OUT}.${sessionId}`)

/** The text that a cookie’s HMAC covers. */
const hmacPayload = (fields: string, scope: SignInScope): string => (scope === 'secrets' ? fields : `${fields}.${scope}`)

/** Binds a cookie’s fields to the last restore. A restore loses sign-outs, so it must end every earlier session. */
async function sinceRestore(fields: string): Promise<string> {
  const restore = await lastRestore()
  return restore ? `${fields}.restored-${restore.restoredMs}` : fields
}

/** Trades an owner’s signature for a cookie that scripts cannot read and other sites cannot send. */
export async function openOwnerSession(
  { body: { signIn, signature } }: Call<'openOwnerSession'>,
  request: Request,
  responseHeaders: Headers,
): Reply<'openOwnerSession'> {
  const engine = installation()
  const nowMs = Date.now()
  await verifySignIn(signIn, signature, { instance: (await engine.instance()).id, nowMs })
  const { owner, expiryMs, text } = signIn
  if (text?.site) await requireOwnSite(text.site.origin, request)
  // A browser that signs in again keeps its session id, so that its sign-out also ends copies of the cookie that is replaced here.
  const fields = `${owner}.${expiryMs}.${(await findSession(request))?.id ?? newId()}`
  const [code] = engine.authenticate(hmacPayload(await sinceRestore(fields), scopeOf(signIn)))
  setCookie(request, responseHeaders, 'phat_owner', `${fields}.${code}`, Math.floor((expiryMs - nowMs) / 1000))
  return { owner, expiryMs }
}

/** Ends the request’s owner session in every web process, and removes its cookie. */
export async function endOwnerSession(request: Request, responseHeaders: Headers): Promise<void> {
  const session = await verifyCookie(request)
  if (session) {
    const nowMs = Date.now()
    const times = { createdMs: nowMs, endedMs: nowMs, expiresMs: nowMs + MAX_SIGN_IN_MS }
    await database().pass.deleteMany({ where: { kind: SIGN_OUT, expiresMs: { lt: nowMs - MAX_SIGN_IN_MS } } })
    await database().pass.createMany({
      data: { id: newId(), kind: SIGN_OUT, hash: signOutHash(session.id), name: '', ...times },
      skipDuplicates: true,
    })
  }
  setCookie(request, responseHeaders, 'phat_owner', '', 0)
}

/** Signs the owner out. */
export async function closeOwnerSession(_: unknown, request: Request, responseHeaders: Headers): Reply<'closeOwnerSession'> {
  await endOwnerSession(request, responseHeaders)
  return { ok: true }
}

/** Returns the session of an authentic cookie that has not expired, without checking for a sign-out. */
async function verifyCookie({ headers }: HasHeaders): Promise<OwnerSession | null> {
  const [, key, expiry, id, code] = COOKIE.exec(readCookie(headers, 'phat_owner') ?? '') ?? []
  if (key === undefined || id === undefined || code === undefined || Number(expiry) <= Date.now()) return null
  const owner: OwnerKey = `0x${key}`
  const fields = [owner, Number(expiry), id].join('.')
  const matchesCookieHmac = (expected: string) => timingSafeEqual(Buffer.from(expected, 'hex'), Buffer.from(code, 'hex'))
  const bound = await sinceRestore(fields)
  const scope = SIGN_IN_SCOPES.find((one) => installation().authenticate(hmacPayload(bound, one)).some(matchesCookieHmac))
  return scope ? { id, owner, scope } : null
}

async function findSession(request: HasHeaders): Promise<OwnerSession | null> {
  const session = await verifyCookie(request)
  return session && (await database().pass.count({ where: { hash: signOutHash(session.id) } })) === 0 ? session : null
}

/** The owner who is signed in. Null if there is none, or if the session has expired or was ended. */
export const findSignedInOwner = async (request: HasHeaders): Promise<OwnerKey | null> => (await findSession(request))?.owner ?? null

async function requireSession(request: Request): Promise<OwnerSession> {
  const session = await findSession(request)
  if (session) return session
  throw new Refusal(
    'owner_session_missing',
    'Nobody has signed in here as an owner.',
    'Sign in under Settings with the owner’s account. In code, pass “owner” to createClient; in a terminal, use “phat secrets”.',
  )
}

/** The owner who signed in. @throws {Refusal} `owner_session_missing`. */
export const requireOwner = async (request: Request): Promise<OwnerKey> => (await requireSession(request)).owner

const covers = (scope: SignInScope, needed: SignInScope): boolean => SIGN_IN_SCOPES.indexOf(scope) >= SIGN_IN_SCOPES.indexOf(needed)

/**
 * Returns the signed-in owner if the session’s scope covers runs.
 * @throws {Refusal} `owner_session_missing`.
 */
export async function requireOwnerOfRuns(request: Request): Promise<OwnerKey> {
  const { owner, scope } = await requireSession(request)
  if (covers(scope, 'runs')) return owner
  throw new Refusal(
    'owner_session_missing',
    'This session may only manage secrets: the text that the owner signed does not cover runs.',
    'Sign in again with the owner’s account; an API client must sign version 3 of the text. With createClient, set “ownerScope” to “runs”.',
  )
}

/**
 * Returns the signed-in owner if the session’s scope covers publishing.
 * @throws {Refusal} `owner_session_missing`.
 */
export async function requireOwnerOfPublishing(request: Request): Promise<OwnerKey> {
  const { owner, scope } = await requireSession(request)
  if (covers(scope, 'publishing')) return owner
  throw new Refusal(
    'owner_session_missing',
    'The text that the owner signed for this session does not cover publishing.',
    'Sign in again with the owner’s account; an API client must sign version 4 of the text. With createClient, set “ownerScope” to “publishing”.',
  )
}

/**
 * Returns the signed-in owner if the session’s scope covers status pages.
 * @throws {Refusal} `owner_session_missing`.
 */
export async function requireOwnerOfStatusPages(request: Request): Promise<OwnerKey> {
  const { owner, scope } = await requireSession(request)
  if (covers(scope, 'status_pages')) return owner
  throw new Refusal(
    'owner_session_missing',
    'The text that the owner signed for this session does not cover status pages.',
    'Sign in again with the owner’s account; an API client must sign version 5 of the text. With createClient, set “ownerScope” to “status_pages”.',
  )
}
