import { bundleOf, feedGraph } from '@/engine/runtime/testing/installation.fixture'
import type { Database } from '../database'
import { callerFromMember } from './caller'
import { guestWith, memberRow, memberWith, withReadOnlyToken } from './callers.fixture'

/** The key that owns every deployment except `d-foreign`. */
export const OWNER = `0x${'0a'.repeat(32)}`

const MEMBERS = {
  admin: memberRow('admin', 'admin'),
  editor: memberRow('editor', 'editor'),
  viewer: memberRow('viewer', 'viewer'),
  owner: memberRow('owner', 'editor', OWNER),
  promoted: memberRow('promoted', 'viewer'),
  lead: memberRow('lead', 'viewer'),
  demoted: memberRow('demoted', 'editor'),
  former: memberRow('former', 'viewer'),
}

const ASSIGNED_ROLES = [
  { memberId: 'promoted', workflowId: 'hidden', role: 'editor' },
  { memberId: 'lead', workflowId: 'hidden', role: 'admin' },
  { memberId: 'demoted', workflowId: 'open', role: 'viewer' },
  { memberId: 'demoted', workflowId: 'hidden', role: 'viewer' },
  { memberId: 'former', workflowId: 'open', role: 'viewer' },
  { memberId: 'former', workflowId: 'deleted', role: 'editor' },
]

const WORKFLOWS = [
  { id: 'open', others: 'editor', deletedMs: null },
  { id: 'locked', others: 'viewer', deletedMs: null },
  { id: 'hidden', others: 'none', deletedMs: null },
  { id: 'deleted', others: 'editor', deletedMs: 1 },
]

interface StoredDeployment {
  id: string
  workflowId: string | null
  ownerKey: string
  bundles: ('plain' | 'secret')[]
}

/** A feed whose source is sent the secret `KEY`. */
export function secretGraph(origin: string): ReturnType<typeof feedGraph> {
  const graph = feedGraph(origin)
  const headers = { 'x-key': '{secret:KEY}' }
  return { ...graph, nodes: graph.nodes.map((node) => (node.id === 'fetch' ? { ...node, config: { ...node.config, headers } } : node)) }
}

/** Each deployment has one version for each of its bundles, and a run whose id has `r-` in place of `d-`. */
const DEPLOYMENTS: StoredDeployment[] = [
  { id: 'd-open', workflowId: 'open', ownerKey: OWNER, bundles: ['plain'] },
  { id: 'd-locked', workflowId: 'locked', ownerKey: OWNER, bundles: ['secret', 'plain'] },
  { id: 'd-hidden', workflowId: 'hidden', ownerKey: OWNER, bundles: ['secret'] },
  { id: 'd-foreign', workflowId: 'hidden', ownerKey: `0x${'0b'.repeat(32)}`, bundles: ['plain', 'secret'] },
  { id: 'd-loose', workflowId: null, ownerKey: OWNER, bundles: ['secret'] },
]
export const DEPLOYMENT_IDS = DEPLOYMENTS.map(({ id }) => id)

/** The callers of the stored team, by the names that test titles use. */
export const CALLERS = {
  'an admin': callerFromMember(MEMBERS.admin),
  'an editor': callerFromMember(MEMBERS.editor),
  'a viewer': callerFromMember(MEMBERS.viewer),
  'the owner': callerFromMember(MEMBERS.owner),
  'a workflow’s editor': callerFromMember(MEMBERS.promoted),
  'a workflow’s admin': callerFromMember(MEMBERS.lead),
  'a demoted editor': callerFromMember(MEMBERS.demoted),
  'a deleted workflow’s editor': callerFromMember(MEMBERS.former),
  'a read-only token': withReadOnlyToken(callerFromMember(MEMBERS.lead)),
  'an admin’s read-only token': withReadOnlyToken(callerFromMember(MEMBERS.admin)),
  'the owner’s read-only token': withReadOnlyToken(callerFromMember(MEMBERS.owner)),
  'a workflow’s guest': guestWith('workflow:hidden'),
  'a deployment’s guest': guestWith('deployment:d-hidden'),
  'an admin’s guest': guestWith('deployment:d-hidden', MEMBERS.admin),
  'the owner’s guest': guestWith('deployment:d-hidden', MEMBERS.owner),
  'an assigned viewer’s guest': guestWith('deployment:d-hidden', MEMBERS.demoted),
  'an excluded editor’s guest': guestWith('deployment:d-hidden', MEMBERS.editor),
  'an editor with links': {
    ...memberWith('editor'),
    links: ['workflow:open', 'workflow:hidden'].flatMap((subject) => guestWith(subject).links),
  },
}

/** Inserts the members, workflows, roles, deployments and runs above. */
export async function insertTeam(db: Database): Promise<void> {
  const createdMs = 0
  await db.member.createMany({ data: Object.values(MEMBERS) })
  await db.workflow.createMany({ data: WORKFLOWS.map((row) => ({ ...row, name: row.id, revision: 1, createdMs, updatedMs: 0 })) })
  await db.workflowRole.createMany({ data: ASSIGNED_ROLES })
  await insertDeployments(db, DEPLOYMENTS)
}

/** Inserts paused deployments, each with one settled run. */
export async function insertDeployments(db: Database, deployments: readonly StoredDeployment[]): Promise<void> {
  const createdMs = 0
  const compiled = { plain: bundleOf(feedGraph('https://source.example')), secret: bundleOf(secretGraph('https://source.example')) }
  await db.bundle.createMany({ data: Object.values(compiled).map(({ id, text }) => ({ cid: id, text, createdMs })) })
  for (const [nonce, { id, workflowId, ownerKey, bundles }] of deployments.entries()) {
    await db.ownerAct.create({ data: { ownerKey, nonce, action: 'deploy', act: {}, message: '', signature: '', createdMs } })
    await db.deployment.create({
      data: { id, workflowId, ownerKey, nonce, name: id, status: 'paused', stakePha: 0, version: bundles.length, createdMs, updatedMs: 0 },
    })
    await db.deploymentVersion.createMany({
      data: bundles.map((name, index) => ({ deploymentId: id, n: index + 1, bundleCid: compiled[name].id, signedAct: {}, createdMs })),
    })
    const run = { number: 1, version: 1, triggerKey: 'test', input: {}, dueMs: 0, epoch: 0, status: 'settled', createdMs }
    await db.run.create({ data: { ...run, id: id.replace('d-', 'r-'), deploymentId: id } })
  }
}
