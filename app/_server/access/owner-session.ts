import { timingSafeEqual } from 'node:crypto'
import { isForRuns, type OwnerKey, verifySignIn } from '@/engine/core'
import { Refusal } from '../http/problem'
import type { Call, Reply } from '../http/use-case'
import { installation } from '../installation'
import { setCookie } from './cookies'

/** What an owner signed in for. */
type Scope = 'secrets' | 'runs'

/** What the code in a cookie proves: the owner, until when, and whether the text that was signed names runs. */
const claimOf = (owner: OwnerKey, expiryMs: number, scope: Scope): string => `${owner}.${expiryMs}${scope === 'runs' ? '.runs' : ''}`

/** Trades an owner’s signature for a cookie that scripts cannot read and other sites cannot send. */
export async function openOwnerSession(
  { body: { signIn, signature } }: Call<'openOwnerSession'>,
  request: Request,
  answer: Headers,
): Reply<'openOwnerSession'> {
  const engine = installation()
  const nowMs = Date.now()
  await verifySignIn(signIn, signature, { instance: (await engine.instance()).id, nowMs })
  const { owner, expiryMs } = signIn
  const [code] = engine.authenticate(claimOf(owner, expiryMs, isForRuns(signIn) ? 'runs' : 'secrets'))
  setCookie(request, answer, 'phat_owner', `${owner}.${expiryMs}.${code}`, Math.floor((expiryMs - nowMs) / 1000))
  return { owner, expiryMs }
}

/** Takes the cookie back. */
export async function closeOwnerSession(_: unknown, request: Request, answer: Headers): Reply<'closeOwnerSession'> {
  setCookie(request, answer, 'phat_owner', '', 0)
  return { ok: true }
}

/** The owner who signed in; null for nobody, or for a sign-in that has expired. */
export const ownerSignedIn = (request: Pick<Request, 'headers'>): OwnerKey | null => readSession(request, ['secrets', 'runs'])

function readSession(request: Pick<Request, 'headers'>, scopes: readonly Scope[]): OwnerKey | null {
  const [, key, expiry, code] =
    /(?:^|;\s*)phat_owner=0x([0-9a-f]{40,64})\.(\d{1,16})\.([0-9a-f]{64})(?:;|$)/.exec(request.headers.get('cookie') ?? '') ?? []
  if (key === undefined || expiry === undefined || code === undefined || Number(expiry) <= Date.now()) return null
  const owner: OwnerKey = `0x${key}`
  const given = Buffer.from(code, 'hex')
  const isOurs = scopes
    .flatMap((scope) => installation().authenticate(claimOf(owner, Number(expiry), scope)))
    .some((ours) => timingSafeEqual(Buffer.from(ours, 'hex'), given))
  return isOurs ? owner : null
}

/** The owner who signed in. @throws {Refusal} `owner_session_missing`. */
export function requireOwner(request: Request): OwnerKey {
  const owner = ownerSignedIn(request)
  if (owner) return owner
  throw new Refusal('owner_session_missing', 'Nobody has signed in here as an owner.', 'Sign in under Settings with the owner’s account.')
}

/** The owner who signed in for runs too. @throws {Refusal} `owner_session_missing`. */
export function requireOwnerOfRuns(request: Request): OwnerKey {
  const owner = readSession(request, ['runs'])
  if (owner) return owner
  requireOwner(request)
  throw new Refusal(
    'owner_session_missing',
    'The owner signed in for secrets alone, with a text that does not name runs.',
    'Sign in again with the owner’s account; an API client signs the text of version 3.',
  )
}
