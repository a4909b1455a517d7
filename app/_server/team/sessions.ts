import { type Invitation, roleSchema } from '@/app/_schemas'
import { DAY_MS } from '@/bricks/kit/time/day'
import { accessToken, hashWithAccessToken, matchesAccessToken } from '../access/access-token'
import { callerOf, setCallerFromSession } from '../access/caller'
import { MAX_COOKIE_AGE_S, setCookie } from '../access/cookies'
import {
  type CredentialRow,
  createCredential,
  findCredentials,
  hashSecret,
  hasSecretFormat,
  revokeCredentials,
  SESSION_MS,
} from '../access/credential-rows'
import { endOwnerSession } from '../access/owner-session'
import { lastRestore, restoreHeldError } from '../access/restore-hold'
import { database, type Transaction } from '../database'
import { Refusal } from '../http/problem'
import type { Call, Reply } from '../http/use-case'
import { newId } from '../new-id'
import { browserName } from './browser-name'
import { requireUniqueName, toMember, withTeamLock } from './member-rows'
import { consumeChallenge, verifyWalletProof } from './wallet-proof'

/** Returns the caller’s identity and role. */
export async function getSession(_: unknown, request: Request): Reply<'getSession'> {
  const { kind, role, member } = await callerOf(request)
  return { kind, role, member: member && toMember(member) }
}

/** Opens a session for the member whose id `find` returns, and replaces the browser’s current session. */
async function startSession(request: Request, responseHeaders: Headers, find: (tx: Transaction) => Promise<string | null>): Promise<void> {
  const { member, credential } = await callerOf(request)
  const name = browserName(request.headers.get('user-agent') ?? '')
  const session = await withTeamLock(request, async (tx) => {
    const memberId = await find(tx)
    const nowMs = Date.now()
    // A session of the access token is not revoked by another sign-in with that token, because several scripts may share one cookie jar.
    if (credential?.kind === 'session' && (member || memberId !== null)) await revokeCredentials(tx, { id: credential.id })
    await tx.pass.deleteMany({ where: { expiresMs: { lt: nowMs - DAY_MS } } })
    return createCredential(tx, { kind: 'session', name, memberId, usedMs: nowMs, expiresMs: nowMs + SESSION_MS })
  })
  setCallerFromSession(request, session)
  setCookie(request, responseHeaders, 'phat_session', session.secret, session.member ? MAX_COOKIE_AGE_S : SESSION_MS / 1000)
  // A member’s sign-in ends the browser’s owner session, which may belong to the previous user.
  if (session.member) await endOwnerSession(request, responseHeaders)
}

/** Exchanges the access token for a session cookie. */
export async function openSession({ body }: Call<'openSession'>, request: Request, responseHeaders: Headers): Reply<'openSession'> {
  const token = accessToken()
  if (token === undefined || !matchesAccessToken(body.token, token)) {
    if (hasSecretFormat('token', body.token))
      throw new Refusal(
        'token_wrong',
        'An API token cannot be used to sign in.',
        'Send it as a bearer token, or sign in with a wallet or a sign-in link.',
      )
    throw new Refusal('token_wrong', 'The access token is wrong.', 'Use the value of PHAT_ACCESS_TOKEN that the server was started with.')
  }
  await startSession(request, responseHeaders, async () => null)
  return { ok: true }
}

/** Signs in the member whose wallet signed a challenge. */
export async function signInByWallet(
  { body }: Call<'signInByWallet'>,
  request: Request,
  responseHeaders: Headers,
): Reply<'signInByWallet'> {
  const wallet = await verifyWalletProof(body, request)
  if ((await lastRestore())?.state === 'held') throw restoreHeldError()
  await startSession(request, responseHeaders, async (tx) => {
    const member = await tx.member.findUnique({ where: { wallet } })
    if (!member)
      throw new Refusal(
        'wallet_unknown',
        'No member has linked this account of your wallet.',
        'Choose another account, or ask an admin for an invitation or a sign-in link.',
      )
    await consumeChallenge(tx, body)
    return member.id
  })
  return { ok: true }
}

const invalidInvitationError = () =>
  new Refusal('link_over', 'This link was used already, has expired, was revoked, or is incomplete.', 'Ask an admin for a new one.')

async function findInvitation(secret: string): Promise<CredentialRow> {
  const [credential] = await findCredentials('invitation', [hashSecret(secret), hashWithAccessToken(secret, accessToken() ?? '')])
  if (!credential) throw invalidInvitationError()
  return credential
}

const toInvitation = ({ name, role, member, memberId, maker }: CredentialRow): Invitation => ({
  name: member?.name ?? name,
  role: roleSchema.parse(role ?? member?.role),
  maker: maker?.name ?? null,
  isNew: memberId === null,
})

/** Describes an invitation without consuming it, because mail scanners open links before their recipients do. */
export const readInvitation = async ({ body }: Call<'readInvitation'>): Reply<'readInvitation'> =>
  toInvitation(await findInvitation(body.secret))

/** Consumes an invitation, and signs in as the new member, or as the existing member that it was created for. */
export async function join({ body }: Call<'join'>, request: Request, responseHeaders: Headers): Reply<'join'> {
  const credential = await findInvitation(body.secret)
  const invitation = toInvitation(credential)
  await startSession(request, responseHeaders, async (tx) => {
    if ((await revokeCredentials(tx, { id: credential.id })) === 0) throw invalidInvitationError()
    if (credential.memberId !== null) {
      if (credential.role !== null) await tx.member.update({ where: { id: credential.memberId }, data: { role: credential.role } })
      return credential.memberId
    }
    const name = body.name ?? credential.name
    await requireUniqueName(tx, name)
    return (await tx.member.create({ data: { id: newId(), name, role: invitation.role, createdMs: Date.now() } })).id
  })
  return invitation
}

/** Signs out: revokes the session and the owner session, and clears the cookies of the session and of read-only links. */
export async function closeSession(_: unknown, request: Request, responseHeaders: Headers): Reply<'closeSession'> {
  const { credential } = await callerOf(request)
  if (credential) await revokeCredentials(database(), { id: credential.id, kind: 'session' })
  await endOwnerSession(request, responseHeaders)
  for (const name of ['phat_session', 'phat_links'] as const) setCookie(request, responseHeaders, name, '', 0)
  return { ok: true }
}
