import { type Role, roleSchema } from '@/app/_schemas'
import { database } from '../database'
import { Refusal } from '../http/problem'
import { type Caller, callerFromMember, callerOf } from './caller'
import { findSignedInOwner } from './owner-session'

/** The part of a request that identifies its caller. Pages pass their headers. */
export type RequestWithHeaders = Pick<Request, 'headers'>

const rank = (role: Role | null): number => (role === null ? -1 : roleSchema.options.indexOf(role))
const lower = (a: Role | null, b: Role | null) => (rank(a) < rank(b) ? a : b)
const higher = (a: Role | null, b: Role | null) => (rank(a) > rank(b) ? a : b)
const hasReadOnlyToken = ({ credential }: Caller): boolean => credential?.role === 'viewer'

/** Whether a role is at least the one needed. An unknown requirement ranks as low as no role, so it is refused before the comparison. */
export const hasAtLeastRole = (role: Role | null, needed: Role): boolean => rank(needed) >= 0 && rank(role) >= rank(needed)

/** A caller’s role for each of some workflows; null for one that is hidden. Those that do not exist are left out. */
export async function workflowRoles(caller: Caller, ids: readonly string[]): Promise<Map<string, Role | null>> {
  const rows = await database().workflow.findMany({
    where: { id: { in: [...new Set(ids)] } },
    select: { id: true, others: true, roles: { where: { memberId: caller.member?.id ?? '' } } },
  })
  const roleFor = ({ others, roles: [assigned] }: (typeof rows)[number]): Role | null => {
    if (caller.role === 'admin') return 'admin'
    if (assigned) return hasReadOnlyToken(caller) ? 'viewer' : roleSchema.parse(assigned.role)
    return others === 'none' ? null : lower(caller.role, roleSchema.parse(others))
  }
  return new Map(rows.map((row) => [row.id, roleFor(row)]))
}

/** The owner keys that a member has proved to hold, by the account’s wallet or by an owner session. */
export async function ownersOf(request: RequestWithHeaders): Promise<string[]> {
  const { member } = await callerOf(request)
  return member ? [member.wallet, await findSignedInOwner(request)].filter((key) => key !== null) : []
}

/** Returns the deployment behind a `deployment:ID` or `run:ID` subject, or null for a workflow. */
export async function deploymentOf(subject: string) {
  const [kind, id = ''] = subject.split(':')
  if (kind === 'workflow') return null
  const select = { id: true, name: true, workflowId: true, ownerKey: true } as const
  if (kind === 'deployment') return database().deployment.findUnique({ where: { id }, select })
  return (await database().run.findUnique({ where: { id }, select: { deployment: { select } } }))?.deployment ?? null
}

/**
 * A caller’s role on a workflow, deployment or run. With `byLink`, read-only links count. For a subject that does not exist it is the role
 * in the installation, so that the use case reports the error.
 */
export async function roleOn(request: RequestWithHeaders, subject: string, { byLink = false } = {}): Promise<Role | null> {
  const caller = await callerOf(request)
  if (caller.role === 'admin') return 'admin'
  const deployment = await deploymentOf(subject)
  const role = await roleOf(caller, subject, deployment, deployment ? await ownersOf(request) : [])
  if (role !== null || !byLink) return role
  for (const link of caller.links) {
    const coversSubject = link.subject === subject || link.subject === `deployment:${deployment?.id}`
    // A link grants no more than its creator can see now.
    const { maker } = link
    if (coversSubject && (!maker || (await roleOf(callerFromMember(maker), subject, deployment, [maker.wallet])))) return 'viewer'
  }
  return null
}

async function roleOf(caller: Caller, subject: string, deployment: Awaited<ReturnType<typeof deploymentOf>>, owners: (string | null)[]) {
  const workflow = subject.startsWith('workflow:') ? subject.split(':')[1] : deployment?.workflowId
  const assignedRole = workflow ? (await workflowRoles(caller, [workflow])).get(workflow) : undefined
  if (assignedRole === undefined) return caller.role
  // Hiding a workflow never locks owners out of the deployments that they have staked on.
  return deployment && owners.includes(deployment.ownerKey) ? higher(assignedRole, caller.role) : assignedRole
}

/** Whether a caller may edit any workflow, which also allows dry runs and storing secrets. */
export async function canEditAnyWorkflow(caller: Caller): Promise<boolean> {
  if (hasAtLeastRole(caller.role, 'editor')) return true
  if (!caller.member || hasReadOnlyToken(caller)) return false
  const where = { memberId: caller.member.id, role: { not: 'viewer' }, workflow: { deletedMs: null } }
  return (await database().workflowRole.count({ where })) > 0
}

const ROLE_WITH_ARTICLE = { viewer: 'a viewer', editor: 'an editor', admin: 'an admin' } as const

/** Requires a role in the installation, or on a subject. @throws {Refusal} `role_missing`. */
export async function requireRole(
  request: RequestWithHeaders,
  needed: Role,
  subject?: string,
  linkOptions?: { byLink: boolean },
): Promise<void> {
  const caller = await callerOf(request)
  const role = subject === undefined ? caller.role : await roleOn(request, subject, linkOptions)
  if (hasAtLeastRole(role, needed)) return
  const subjectKind = subject?.split(':')[0] ?? 'installation'
  if (caller.kind === 'guest')
    throw new Refusal('role_missing', 'A read-only link does not allow this.', 'Sign in, or ask for an invitation.')
  if (role === null)
    throw new Refusal('role_missing', `This ${subjectKind} is not shared with you.`, 'Ask an admin to add you to the workflow.')
  if (hasReadOnlyToken(caller)) throw new Refusal('role_missing', 'This API token is read-only.', 'Create a token that is not read-only.')
  throw new Refusal(
    'role_missing',
    `You are ${ROLE_WITH_ARTICLE[role]} of this ${subjectKind}, and this action requires ${ROLE_WITH_ARTICLE[needed]}.`,
    'Ask an admin for that role.',
  )
}
