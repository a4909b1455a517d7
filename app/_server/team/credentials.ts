import { type NewPass, type Pass, passSchema } from '@/app/_schemas'
import { withBasePath } from '@/app/_ui/base-path'
import { DAY_MS } from '@/bricks/kit/time/day'
import { type Caller, callerOf, MAX_LINKS, readLinkSecrets } from '../access/caller'
import { MAX_COOKIE_AGE_S, setCookie } from '../access/cookies'
import {
  type CredentialRow,
  createCredential,
  currentTokenFilter,
  findCredentials,
  hashSecret,
  includeMemberAndMaker,
  revokeCredentials,
  validCredentialFilter,
} from '../access/credential-rows'
import { requireRole } from '../access/roles'
import { database } from '../database'
import { pageOf, readCursor } from '../http/pagination'
import { Refusal } from '../http/problem'
import type { Call, Reply } from '../http/use-case'
import { withTeamLock } from './member-rows'
import { subjectName } from './subject-name'

const timeOf = (ms: bigint | null) => (ms === null ? null : Number(ms))

const toApiCredential = (row: CredentialRow, caller?: Caller): Pass =>
  passSchema.parse({
    ...row,
    holder: row.member?.name ?? null,
    maker: row.maker?.name ?? null,
    current: row.id === caller?.credential?.id,
    createdMs: Number(row.createdMs),
    usedMs: timeOf(row.usedMs),
    expiresMs: timeOf(row.expiresMs),
  })

/** A new credential with its secret. A URL carries the secret in its fragment, which browsers never send, so that it reaches no log. */
export function toNewApiCredential(row: CredentialRow & { secret: string }): NewPass {
  const { kind, secret } = row
  return {
    ...toApiCredential(row),
    secret,
    path: kind === 'token' ? null : withBasePath(`/${kind === 'link' ? 'link' : 'join'}#${secret}`),
  }
}

/** Returns the expiry time that is `days` from now, in Unix ms. Null means no expiry. */
export const expiryAfterDays = (days: number | null): number | null => (days === null ? null : Date.now() + days * DAY_MS)

/** Lists valid credentials: the caller’s own, the links to one subject, or everybody’s. */
export async function listPasses(
  { query: { kind, subject, all, limit, before } }: Call<'listPasses'>,
  request: Request,
): Reply<'listPasses'> {
  const caller = await callerOf(request)
  if (subject !== undefined) await requireRole(request, 'editor', subject)
  else if (all) await requireRole(request, 'admin')
  const callerMemberId = caller.member?.id ?? null
  const holderFilter =
    subject !== undefined ? { subject } : all ? {} : kind === 'link' ? { makerId: callerMemberId } : { memberId: callerMemberId }
  const after = before === undefined ? undefined : readCursor(before, passSchema.shape.id)
  const older = after ? { OR: [{ createdMs: { lt: after.atMs } }, { createdMs: after.atMs, id: { lt: after.id } }] } : {}
  const rows = await database().pass.findMany({
    where: { kind, AND: [holderFilter, validCredentialFilter(), currentTokenFilter(), older] },
    include: includeMemberAndMaker,
    orderBy: [{ createdMs: 'desc' }, { id: 'desc' }],
    ...(limit === undefined ? {} : { take: limit + 1 }),
  })
  const { page, cursor } = pageOf(rows, limit, ({ createdMs }) => createdMs)
  return { passes: page.map((row) => toApiCredential(row, caller)), cursor }
}

/** Revokes a credential: the caller’s own, a link to something that the caller may edit, or any for an admin. */
export async function endPass({ params: { id } }: Call<'endPass'>, request: Request): Reply<'endPass'> {
  const caller = await callerOf(request)
  const row = await database().pass.findFirst({
    where: { id, kind: { in: passSchema.shape.kind.options } },
    include: includeMemberAndMaker,
  })
  if (!row) throw new Refusal('pass_unknown', `There is no session, token, invitation or link ${id} here.`, 'Look for it in its list.')
  const isOwn = id === caller.credential?.id || (caller.credential?.role === null && caller.member?.id === (row.memberId ?? row.makerId))
  if (!isOwn) await (row.subject === null ? requireRole(request, 'admin') : requireRole(request, 'editor', row.subject))
  await withTeamLock(request, (tx) => revokeCredentials(tx, { id }))
  return toApiCredential(row, caller)
}

/** Creates a read-only link with which anybody can view one workflow, deployment or run. */
export async function makeLink({ body: { subject, days } }: Call<'makeLink'>, request: Request): Reply<'makeLink'> {
  await requireRole(request, 'editor', subject)
  const name = await subjectName(subject)
  if (name === undefined) throw new Refusal('address_unknown', `There is no ${subject.replace(':', ' ')} here.`, 'Look for it in its list.')
  const makerId = (await callerOf(request)).member?.id ?? null
  return toNewApiCredential(
    await withTeamLock(request, (tx) => createCredential(tx, { kind: 'link', name, subject, makerId, expiresMs: expiryAfterDays(days) })),
  )
}

/** Stores a read-only link’s secret in the browser’s cookie, and returns the workflow, deployment or run that it opens. */
export async function openLink({ body: { secret } }: Call<'openLink'>, request: Request, responseHeaders: Headers): Reply<'openLink'> {
  const [credential] = await findCredentials('link', [hashSecret(secret)])
  if (!credential?.subject)
    throw new Refusal('link_over', 'This link has expired, was revoked, or is incomplete.', 'Ask the sender for a new one.')
  const linkSecrets = [...new Set([secret, ...readLinkSecrets(request.headers)])].slice(0, MAX_LINKS)
  setCookie(request, responseHeaders, 'phat_links', linkSecrets.join('.'), MAX_COOKIE_AGE_S)
  return { subject: credential.subject }
}
