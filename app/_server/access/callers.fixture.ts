import { vi } from 'vitest'
import type { Role } from '@/app/_schemas'
import { Fault } from '@/bricks/kit'
import { database } from '../database'
import type { Caller } from './caller'
import { type CredentialRow, createCredential } from './credential-rows'

type MemberRow = NonNullable<Caller['member']>

/** A member whose name is their id. */
export function memberRow(id: string, role: Role, wallet: string | null = null): MemberRow {
  return { id, name: id, role, wallet, address: null, createdMs: 0n }
}

/** A credential as `findCredentials` returns it. The default is a session of the access token. */
export const credentialRow = (fields: Partial<CredentialRow>): CredentialRow => ({
  id: 'credential',
  kind: 'session',
  hash: '',
  name: '',
  member: null,
  memberId: fields.member?.id ?? null,
  maker: null,
  makerId: fields.maker?.id ?? null,
  role: null,
  subject: null,
  tokenId: null,
  createdMs: 0n,
  usedMs: null,
  expiresMs: null,
  endedMs: null,
  ...fields,
})

export const NOBODY: Caller = { kind: 'nobody', role: null, member: null, credential: null, links: [] }

/** A signed-in member who has a role in the installation. */
export const memberWith = (role: Role): Caller => ({ ...NOBODY, kind: 'member', role, member: memberRow(role, role) })

/** A guest who has a read-only link to a subject. Without a maker, the link was created with the access token. */
export function guestWith(subject: string, maker: MemberRow | null = null): Caller {
  return { ...NOBODY, kind: 'guest', links: [credentialRow({ kind: 'link', subject, maker })] }
}

/** The same member, authenticated by a read-only API token. */
export function withReadOnlyToken(caller: Caller): Caller {
  return { ...caller, role: 'viewer', credential: credentialRow({ kind: 'token', role: 'viewer', member: caller.member }) }
}

/** Stores a caller’s member and credentials in the test’s database, and returns a request that sends them and any further cookies. */
export async function requestFrom({ member, credential, links }: Caller, ...cookies: string[]): Promise<Request> {
  vi.stubEnv('PHAT_ACCESS_TOKEN', 'token')
  const db = database()
  const headers = new Headers()
  if (member) {
    await db.member.createMany({ data: member, skipDuplicates: true })
    const kind = credential?.kind === 'token' ? 'token' : 'session'
    const { secret } = await createCredential(db, { kind, name: '', memberId: member.id, role: credential?.role ?? null })
    if (kind === 'token') headers.set('authorization', `Bearer ${secret}`)
    else cookies.push(`phat_session=${secret}`)
  }
  const stored = await Promise.all(links.map(({ subject, makerId }) => createCredential(db, { kind: 'link', name: '', subject, makerId })))
  if (stored.length > 0) cookies.push(`phat_links=${stored.map(({ secret }) => secret).join('.')}`)
  headers.set('cookie', cookies.join('; '))
  return new Request('http://127.0.0.1/', { headers })
}

/** Returns `allowed`, or the code of the error with which a check refused. */
export const outcomeOf = (check: Promise<unknown>): Promise<string> =>
  check.then(
    () => 'allowed',
    (error: unknown) => Fault.from(error).code,
  )
