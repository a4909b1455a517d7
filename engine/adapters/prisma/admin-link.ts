import { createHash, randomBytes } from 'node:crypto'
import { openDatabase } from './client'

/** How long an admin’s sign-in link is valid. */
const ADMIN_LINK_TTL_MS = 3_600_000

const newId = () => randomBytes(10).toString('hex')

/**
 * Creates an invitation that signs in as an admin, and returns its secret. The invitation is for the member called `name`, or for a new
 * member if there is none. With `reset`, that member’s wallet, sessions, tokens and links are revoked first.
 */
export async function makeAdminLink(databaseUrl: string, name: string, { reset }: { reset: boolean }) {
  const db = openDatabase(databaseUrl, 1)
  const secret = randomBytes(32).toString('hex')
  const nowMs = Date.now()
  try {
    return await db.$transaction(async (tx) => {
      await tx.$executeRaw`select pg_advisory_xact_lock(hashtext('team'))`
      const members = await tx.member.findMany({ orderBy: { name: 'asc' } })
      const names = members.map((one) => one.name)
      const member = members.find((one) => one.name.toLowerCase() === name.toLowerCase())
      if (reset) {
        if (!member) return { secret: null, names }
        await tx.pass.updateMany({
          where: { endedMs: null, OR: [{ memberId: member.id }, { makerId: member.id }] },
          data: { endedMs: nowMs },
        })
        await tx.member.update({ where: { id: member.id }, data: { wallet: null, address: null } })
      }
      const hash = createHash('sha256').update(secret).digest('hex')
      const invitee = { name: member?.name ?? name, memberId: member?.id ?? null, role: 'admin' }
      await tx.pass.create({
        data: { id: newId(), kind: 'invitation', hash, ...invitee, createdMs: nowMs, expiresMs: nowMs + ADMIN_LINK_TTL_MS },
      })
      const act = { action: 'makeSignInLink', title: 'Make a sign-in link', detail: reset ? 'as admin, after a reset' : 'as admin' }
      await tx.auditEntry.create({ data: { id: newId(), atMs: nowMs, who: 'The command line', via: '', name: invitee.name, ...act } })
      return { secret, names, isNew: !member }
    })
  } finally {
    await db.$disconnect()
  }
}
