import { checklistRiskSchema } from '@/app/_schemas'
import { Fault } from '@/bricks/kit'
import { listConsumerNotes } from '@/engine/core'
import { ADMIN_ITEMS, checklistOf, coversRisks } from '@/engine/server'
import { callerOf } from '../access/caller'
import { requireRole, roleOn } from '../access/roles'
import { database } from '../database'
import { findDeployment } from '../deployments/deployments'
import type { Call, Reply } from '../http/use-case'
import { readChecklistFacts } from './read-facts'

const risksSchema = checklistRiskSchema.array()

/** Computes a deployment’s go-live checklist. @throws {Fault} `deployment_unknown`. */
export async function getChecklist({ params: { id } }: Call<'getChecklist'>, request: Request): Reply<'getChecklist'> {
  const rows = await database().checklistWaiver.findMany({ where: { deploymentId: id } })
  const facts = await readChecklistFacts(id)
  if (!facts) return { items: [] }
  // A channel’s error can quote its host and its reply.
  if (facts.channel?.problem && (await roleOn(request, `deployment:${id}`)) === 'viewer') facts.channel.problem = ''
  const items = checklistOf(
    facts,
    rows.map(({ item, risks, reason, waivedBy, createdMs }) => ({
      item,
      risks: risksSchema.parse(risks),
      reason,
      by: waivedBy,
      atMs: Number(createdMs),
    })),
  )
  // The waiver of a fixed item is deleted, so that it does not hide the risk if that returns.
  for (const { item, createdMs } of rows)
    if (items.some((one) => one.id === item && one.state === 'done'))
      await database().checklistWaiver.deleteMany({ where: { deploymentId: id, item, createdMs } })
  const { consumer = null, feeds = [] } = facts
  return {
    ...(feeds.length > 0 && { consumer, ...(consumer && { consumerNotes: listConsumerNotes(consumer) }) }),
    items: items.map(({ waiver, ...item }) => ({
      ...item,
      needsAdmin: ADMIN_ITEMS.includes(item.id),
      waiver: waiver && { reason: waiver.reason, by: waiver.by, atMs: waiver.atMs },
    })),
  }
}

/** Records what reads a deployment’s feeds, or removes that answer. @throws {Fault} `deployment_unknown`. */
export async function setConsumer({ params: { id }, body: { consumer } }: Call<'setConsumer'>): Reply<'setConsumer'> {
  await findDeployment(database(), id)
  const where = { deploymentId: id }
  if (consumer) await database().feedConsumer.upsert({ where, create: { ...where, consumer }, update: { consumer } })
  else await database().feedConsumer.deleteMany({ where })
  return { consumer }
}

/** Accepts an item’s current risks, if the caller has seen them all. @throws {Fault} `deployment_unknown`, `checklist_changed`. */
export async function waiveChecklistItem(
  { params: { id, item }, body }: Call<'waiveChecklistItem'>,
  request: Request,
): Reply<'waiveChecklistItem'> {
  if (ADMIN_ITEMS.includes(item)) await requireRole(request, 'admin')
  const facts = await readChecklistFacts(id)
  const findings = (facts && checklistOf(facts, []).find((one) => one.id === item)?.findings) ?? []
  if (findings.length === 0 || !coversRisks(body.findings, findings))
    throw new Fault(
      'checklist_changed',
      `The item “${item}” ${findings.length === 0 ? 'is not open' : 'has got worse since you read it'}, so it was not waived.`,
      {
        remedy: 'Read the checklist again.',
      },
    )
  const waivedBy = (await callerOf(request)).member?.name ?? null
  const waiver = { risks: risksSchema.parse(findings), reason: body.reason, waivedBy, createdMs: Date.now() }
  const key = { deploymentId: id, item }
  await database().checklistWaiver.upsert({ where: { deploymentId_item: key }, create: { ...key, ...waiver }, update: waiver })
  return { ok: true }
}

/** Removes an item’s waiver, if it has one. @throws {Fault} `deployment_unknown`. */
export async function deleteChecklistWaiver(
  { params: { id, item } }: Call<'deleteChecklistWaiver'>,
  request: Request,
): Reply<'deleteChecklistWaiver'> {
  if (ADMIN_ITEMS.includes(item)) await requireRole(request, 'admin')
  await findDeployment(database(), id)
  await database().checklistWaiver.deleteMany({ where: { deploymentId: id, item } })
  return { ok: true }
}
