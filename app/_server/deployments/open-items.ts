import * as z from 'zod'
import { openItemListSchema } from '@/app/_schemas'
import { readBundle, withBrickTitles } from '@/engine/core'
import { deliverableUntilMs, FENCE_KEY, isSlotTaken, mayRepeatWork, paydayOfItem } from '@/engine/server'
import { requireOwnerOfRuns } from '../access/owner-session'
import { catalogue } from '../catalogue'
import { database } from '../database'
import { pageOf, readCursor } from '../http/pagination'
import type { Call, Reply } from '../http/use-case'
import { installation } from '../installation'
import { findBrickNames } from '../queries/brick-names'
import { deploymentUnknown } from '../queries/deployment-rows'
import { findShortfalls } from '../safe-grants/shortfalls'

const MAX_RUN_NUMBER = 2 ** 31 - 1
/** A cursor holds a run’s number and a slot. It cannot hold a sign, so the slot is stored plus one. */
const cursorSlotSchema = z.string().regex(/^\d{1,7}$/)

function olderThan(cursor: string) {
  const { atMs, id } = readCursor(cursor, cursorSlotSchema)
  const runNumber = Math.min(Number(atMs), MAX_RUN_NUMBER)
  return { runNumber: { lte: runNumber }, OR: [{ runNumber: { lt: runNumber } }, { slot: { lt: Number(id) - 1 } }] }
}

const callsSchema = z.array(
  z.object({
    key: z.string(),
    chain: z.string(),
    observedAtMs: z.number(),
    validUntilMs: z.number(),
    bundleText: z.string().nullable(),
    slot: z.int(),
    code: z.string().nullable(),
  }),
)
const callNamesSchema = z.object({ settlements: z.array(z.object({ slot: z.int(), call: z.object({ name: z.string() }).optional() })) })

/** Returns when each open call of these runs can be signed again, and its name on a Substrate chain, by `<run>/<slot>`. */
async function describeCalls(runIds: readonly string[]) {
  const rows = await database()
    .$queryRaw`select o.run_id || '/' || o.slot as key, o.slot, o.chain, o.valid_until_ms::float8 as "validUntilMs",
      coalesce(r.report_ms, o.valid_until_ms - (v.signed_act #>> '{act,terms,validityMs}')::bigint)::float8 as "observedAtMs",
      (select e.data->>'code' from event e where e.run_id = o.run_id and e.type = 'settlement.failed' and e.data->>'slot' = o.slot::text
        order by e.seq desc limit 1) as code,
      case when starts_with(o.chain, 'polkadot:') then (select text from bundle where cid = v.bundle_cid) end as "bundleText"
    from open_item o join run r on r.id = o.run_id join deployment_version v on v.deployment_id = r.deployment_id and v.n = r.version
    where o.run_id = any(${runIds}::text[]) and o.kind = 'call' and o.chain is not null and o.valid_until_ms is not null`
  return new Map(
    callsSchema.parse(rows).map(({ key, slot, bundleText, code, ...report }) => {
      const settlements = bundleText === null ? [] : callNamesSchema.parse(JSON.parse(bundleText)).settlements
      const call = settlements.find((step) => step.slot === Math.floor(slot / 256))?.call?.name
      return [
        key,
        {
          retryAfterMs: deliverableUntilMs(report),
          ...(call && { call }),
          ...(code !== null && isSlotTaken({ code }) && { needsDeclaration: true }),
        },
      ]
    }),
  )
}

const bundlesSchema = z.array(z.object({ text: z.string(), runs: z.array(z.string()) }))

/** Returns the steps of these runs. Each bundle is read once. */
async function findSteps(runIds: readonly string[]) {
  const rows = await database().$queryRaw`select (select text from bundle where cid = v.bundle_cid) as text, array_agg(r.id::text) as runs
    from run r join deployment_version v on v.deployment_id = r.deployment_id and v.n = r.version
    where r.id = any(${runIds}::text[]) group by v.bundle_cid`
  return bundlesSchema.parse(rows).map(({ text, runs }) => ({ runs, steps: readBundle(text).content.plan.steps }))
}

/** Whether an extra run could repeat work. It would run the newest version, whichever version has opened an item. */
async function wouldRunRepeatWork(id: string): Promise<boolean> {
  const rows = await database().$queryRaw`select b.text from deployment d
    join deployment_version v on v.deployment_id = d.id and v.n = d.version join bundle b on b.cid = v.bundle_cid where d.id = ${id}`
  const [bundle] = z.array(z.object({ text: z.string() })).parse(rows)
  return !bundle || mayRepeatWork(readBundle(bundle.text).content, catalogue)
}

/** Lists a deployment’s open items, newest run first. @throws {Fault} `deployment_unknown`. */
export async function listOpenItems({ params: { id }, query: { limit, before } }: Call<'listOpenItems'>): Reply<'listOpenItems'> {
  const db = database()
  if ((await db.deployment.count({ where: { id } })) === 0) throw deploymentUnknown(id)
  const open = { deploymentId: id, closedMs: null }
  // The total is read before the page, so that dismissing all of it closes no item that opened in between.
  const { _count: total, _max: newest } = await db.openItem.aggregate({ where: open, _count: true, _max: { openedMs: true } })
  const rows = await db.openItem.findMany({
    where: { ...open, ...(before !== undefined && olderThan(before)) },
    orderBy: [{ runNumber: 'desc' }, { slot: 'desc' }],
    take: limit + 1,
    include: { run: { select: { kind: true, version: true } } },
  })
  const positioned = rows.map((row) => ({ ...row, id: String(row.slot + 1) }))
  const { page, cursor } = pageOf(positioned, limit, ({ runNumber }) => runNumber)
  const runIds = page.map(({ runId }) => runId)
  const [calls, versions] = await Promise.all([describeCalls(runIds), findSteps(runIds)])
  const shortfalls = await findShortfalls(page)
  const mayRepeat = shortfalls.some(Boolean) && (await wouldRunRepeatWork(id))
  const names = await Promise.all(page.map(({ run }) => findBrickNames(db, id, run.version)))
  const items = page.map(({ chain, receiver, validUntilMs, openedMs, ...item }, at) => ({
    ...item,
    reason: withBrickTitles(item.reason, versions.find(({ runs }) => runs.includes(item.runId))?.steps ?? [], catalogue, names[at]),
    ...(item.key === FENCE_KEY && { holdsCalls: true }),
    ...calls.get(`${item.runId}/${item.slot}`),
    target: chain === null || receiver === null ? null : { chain, receiver },
    validUntilMs: validUntilMs === null ? null : Number(validUntilMs),
    openedMs: Number(openedMs),
    paydayMs: paydayOfItem(item.key),
    remedy: shortfalls[at]?.remedy ?? item.remedy,
    shortfall: shortfalls[at]?.shortfall && { ...shortfalls[at].shortfall, mayRepeatWork: mayRepeat },
  }))
  return openItemListSchema.parse({ items, cursor, total, openedUntilMs: Number(newest.openedMs ?? 0) })
}

/** Dismisses open items of one of the signed-in owner’s deployments. */
export async function dismissOpenItems({ params: { id }, body }: Call<'dismissOpenItems'>, request: Request): Reply<'dismissOpenItems'> {
  return { dismissed: await installation().dismissOpenItems(await requireOwnerOfRuns(request), id, body) }
}
