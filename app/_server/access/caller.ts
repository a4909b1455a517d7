import { type Role, roleSchema, type Who } from '@/app/_schemas'
import { Refusal } from '../http/problem'
import { accessToken, hashWithAccessToken, matchesAccessToken } from './access-token'
import { delayWithBackoff } from './auth-backoff'
import { readCookie } from './cookies'
import { type CredentialRow, findCredentials, hashSecret, hasSecretFormat } from './credential-rows'

/** Who sent a request. */
export interface Caller {
  kind: Who['kind']
  /** The role in the installation; null for guests and strangers. */
  role: Role | null
  member: CredentialRow['member']
  /** The session or API token that authenticated the request. */
  credential: CredentialRow | null
  /** Its read-only links. */
  links: readonly CredentialRow[]
}

/** The most read-only links that a browser keeps. */
export const MAX_LINKS = 20

const ANONYMOUS: Caller = { kind: 'nobody', role: null, member: null, credential: null, links: [] }
const callerCache = new WeakMap<object, Promise<Caller>>()

/** Identifies who sent a request. The result is cached per request. */
export function callerOf(request: { headers: Headers }): Promise<Caller> {
  const caller = callerCache.get(request) ?? authenticate(request.headers)
  callerCache.set(request, caller)
  return caller
}

/** Drops the cached caller, so that a long request is authenticated again. */
export function clearCachedCaller(request: Request): Request {
  callerCache.delete(request)
  return request
}

/** Attributes the rest of a sign-in request to the new session. */
export const setCallerFromSession = (request: Request, session: CredentialRow): void =>
  void callerCache.set(request, Promise.resolve(callerFromCredential(session)))

/** The secrets of the read-only links that a browser has opened, newest first. */
export const readLinkSecrets = (headers: Headers): string[] =>
  (readCookie(headers, 'phat_links') ?? '').split('.', MAX_LINKS).filter((secret) => hasSecretFormat('link', secret))

/**
 * The bearer token that is meant for this server. A single sign-on proxy adds its own JWT to every request of a browser, which is ignored.
 */
function readBearerToken(headers: Headers): string | undefined {
  const bearer = /^Bearer (.+)$/i.exec(headers.get('authorization') ?? '')?.[1]
  return bearer && /^eyJ[\w-]+\./.test(bearer) && !matchesAccessToken(bearer, accessToken() ?? '') ? undefined : bearer
}

function readSessionSecret(headers: Headers): string | undefined {
  const secret = readCookie(headers, 'phat_session') ?? ''
  return hasSecretFormat('session', secret) ? secret : undefined
}

async function authenticate(headers: Headers): Promise<Caller> {
  const token = accessToken()
  if (token === undefined) return { ...ANONYMOUS, kind: 'alone', role: 'admin' }
  const bearer = readBearerToken(headers)
  if (bearer === undefined) return withLinks(await authenticateSession(readSessionSecret(headers), token), readLinkSecrets(headers))
  if (matchesAccessToken(bearer, token)) return { ...ANONYMOUS, kind: 'access_token', role: 'admin' }
  const [credential] = hasSecretFormat('token', bearer) ? await findCredentials('token', [hashSecret(bearer)]) : []
  const caller = credential ? callerFromCredential(credential) : await withLinks(ANONYMOUS, hasSecretFormat('link', bearer) ? [bearer] : [])
  if (caller.kind === 'nobody') await delayWithBackoff()
  return caller
}

async function authenticateSession(secret: string | undefined, token: string): Promise<Caller> {
  if (secret === undefined) return ANONYMOUS
  const [credential] = await findCredentials('session', [hashSecret(secret), hashWithAccessToken(secret, token)])
  return credential ? callerFromCredential(credential) : ANONYMOUS
}

/** Turns a member into a caller, to check the rights of someone other than the sender. */
export const callerFromMember = (member: NonNullable<Caller['member']>): Caller => ({
  ...ANONYMOUS,
  kind: 'member',
  role: roleSchema.parse(member.role),
  member,
})

function callerFromCredential(credential: CredentialRow): Caller {
  const { member, memberId } = credential
  if (memberId === null) return { ...ANONYMOUS, kind: 'access_token', role: 'admin', credential }
  // The member is read by a second query, and may have been removed in between.
  return member ? { ...callerFromMember(member), role: roleSchema.parse(credential.role ?? member.role), credential } : ANONYMOUS
}

async function withLinks(caller: Caller, secrets: readonly string[]): Promise<Caller> {
  const links = await findCredentials('link', secrets.map(hashSecret))
  return links.length === 0 ? caller : { ...caller, kind: caller.kind === 'nobody' ? 'guest' : caller.kind, links }
}

/** The error for an invalid token. */
const invalidTokenError = (): Refusal =>
  new Refusal(
    'token_wrong',
    'The token is wrong, has expired or was revoked.',
    'Use an API token from the Team page, or the value of PHAT_ACCESS_TOKEN that the server was started with.',
  )

/** The error for a request that is not authenticated. */
export function unauthenticatedError(headers: Headers): Refusal {
  if (readBearerToken(headers) !== undefined) return invalidTokenError()
  if (readSessionSecret(headers) !== undefined) return new Refusal('token_wrong', 'This session has ended.', 'Reload the page to sign in.')
  return new Refusal('token_missing', 'This server requires authentication.', 'Sign in, or send “authorization: Bearer …”.')
}
