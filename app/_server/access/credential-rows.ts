import { createHash, randomBytes } from 'node:crypto'
import type { Pass } from '@/app/_schemas'
import { DAY_MS } from '@/bricks/kit/time/day'
import { sharedTransaction } from '@/engine/adapters/prisma/shared-transaction'
import type { Prisma } from '@/prisma/client/client'
import { type Database, database, type Transaction } from '../database'
import { newId } from '../new-id'
import { accessToken, hashWithAccessToken, tokenIdOf } from './access-token'
import { restoreHeldError, withoutHeld } from './restore-hold'

/** A member’s session expires after this long without use. A session of the access token expires this long after it began. */
export const SESSION_MS = 30 * DAY_MS
/** A credential’s last use is recorded at most once in this interval. */
const LAST_USE_INTERVAL_MS = 60_000

/** Prefixes by which people and secret scanners recognise the kinds of secrets. */
const PREFIX = { session: '', token: 'phat_', invitation: '', node_invitation: 'phatnode_', link: 'phatlink_' } as const

export const includeMemberAndMaker = { member: true, maker: true } as const
export type CredentialRow = Prisma.PassGetPayload<{ include: typeof includeMemberAndMaker }>

/** The hash under which a secret is stored. Secrets are 256 random bits, so a fast hash is enough. */
export const hashSecret = (secret: string): string => createHash('sha256').update(secret).digest('hex')

/** Whether a text has the form of such a secret. */
export const hasSecretFormat = (kind: Pass['kind'], text: string): boolean => new RegExp(`^${PREFIX[kind]}[0-9a-f]{64}$`).test(text)

/** A Prisma condition for the credentials that are neither revoked nor expired. */
export const validCredentialFilter = () => ({ endedMs: null, OR: [{ expiresMs: null }, { expiresMs: { gt: Date.now() } }] })

const currentTokenId = (): string => tokenIdOf(accessToken() ?? '')

/** A condition that excludes the credentials of an earlier access token. */
export const currentTokenFilter = (): Prisma.PassWhereInput => ({ OR: [{ tokenId: currentTokenId() }, { tokenId: null }] })

type CredentialInput = Omit<Prisma.PassCreateManyInput, 'id' | 'hash' | 'createdMs'> & { kind: keyof typeof PREFIX }

/** Creates a credential. Its secret is not stored. Sessions and invitations that were created with the access token end when it changes. */
export async function createCredential(db: Database | Transaction, input: CredentialInput): Promise<CredentialRow & { secret: string }> {
  const secret = PREFIX[input.kind] + randomBytes(32).toString('hex')
  const isInvitation = input.kind === 'invitation' || input.kind === 'node_invitation'
  const isBoundToAccessToken = input.kind === 'session' ? !input.memberId : isInvitation && !input.makerId
  const hash = isBoundToAccessToken ? hashWithAccessToken(secret, accessToken() ?? '') : hashSecret(secret)
  const tokenId = isBoundToAccessToken ? currentTokenId() : null
  const row = await db.pass.create({
    data: { ...input, id: newId(), hash, tokenId, createdMs: Date.now() },
    include: includeMemberAndMaker,
  })
  return { ...row, secret }
}

/** Finds the valid credentials of a kind with these hashes, and records their use. */
export async function findCredentials(kind: Pass['kind'], hashes: string[]): Promise<CredentialRow[]> {
  if (hashes.length === 0) return []
  const db = database()
  const valid = await db.pass.findMany({
    where: { kind, hash: { in: hashes }, ...validCredentialFilter() },
    include: includeMemberAndMaker,
  })
  const rows = kind === 'session' ? valid : await withoutHeld(valid)
  if (kind === 'token' && rows.length < valid.length) throw restoreHeldError()
  // Inside an action’s transaction, the update would lock the row before `withTeamLock` takes its lock, which can deadlock.
  if (sharedTransaction()) return rows
  const usedMs = Date.now()
  for (const { id, member } of rows.filter((row) => usedMs - Number(row.usedMs) > LAST_USE_INTERVAL_MS)) {
    const data = { usedMs, ...(kind === 'session' && member && { expiresMs: usedMs + SESSION_MS }) }
    // Sign-in must work on a full disk, so that users can see that problem.
    await db.pass
      .updateMany({ where: { id }, data })
      .catch((error: unknown) => console.error('The last use of a token could not be recorded:', error))
  }
  return rows
}

/** Revokes credentials, and returns how many were still valid. */
export async function revokeCredentials(db: Database | Transaction, where: Prisma.PassWhereInput): Promise<number> {
  const { count } = await db.pass.updateMany({ where: { AND: [where, validCredentialFilter()] }, data: { endedMs: Date.now() } })
  return count
}
