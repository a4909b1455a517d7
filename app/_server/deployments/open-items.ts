import * as z from 'zod'
import { openItemListSchema } from '@/app/_schemas'
import { loadBundle, withBrickTitles } from '@/engine/core'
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
import { retryFieldsOf } from './retries'

const MAX_RUN_NUMBER = 2 ** 31 - 1
/** A cursor holds a run’s number and a slot. It cannot hold a sign, so the slot is stored plus one. */
const cursorSlotSchema = z.string().regex(/^\d{1,7}$/)

function olderThan(cursor: string | undefined): [runNumber: number, slot: number] {
  if (cursor === undefined) return [MAX_RUN_NUMBER, MAX_RUN_NUMBER]
  const { atMs, id } = readCursor(cursor, cursorSlotSchema)
  return [Math.min(Number(atMs), MAX_RUN_NUMBER), Number(id) - 1]
}

const totalsSchema = z.tuple([z.object({ total: z.int(), openedUntilMs: z.number() })])
const rowsSchema = z.array(
  z.object({
    deploymentId: z.string(),
    runId: z.string(),
    runNumber: z.int(),
    slot: z.int(),
    kind: z.string(),
    chain: z.string().nullable(),
    receiver: z.string().nullable(),
    validUntilMs: z.number().nullable(),
    canRetry: z.boolean(),
    key: z.string().nullable(),
    cause: z.string().nullable(),
    reason: z.string(),
    remedy: z.string(),
    openedMs: z.number(),
    run: z.object({ kind: z.string().nullable(), version: z.int() }),
  }),
)

/** Reads a page of a deployment’s open items, with one row more. A payment’s item can outlive its run. */
async function readOpenItems(id: string, { limit, before }: Call<'listOpenItems'>['query']) {
  const db = database()
  const [runNumber, slot] = olderThan(before)
  // The total is read before the page, so that dismissing all of it closes no item that opened in between.
  const [totals] = totalsSchema.parse(
    await db.$queryRaw`select count(*)::int as total, coalesce(max(opened_ms), 0)::float8 as "openedUntilMs"
      from current_open_item where deployment_id = ${id}`,
  )
  const rows =
    await db.$queryRaw`select o.deployment_id as "deploymentId", o.run_id as "runId", o.run_number as "runNumber", o.slot, o.kind,
      o.chain, o.receiver, o.valid_until_ms::float8 as "validUntilMs", o.can_retry as "canRetry", o.key, o.cause, o.reason, o.remedy,
      o.opened_ms::float8 as "openedMs", jsonb_build_object('kind', r.kind, 'version', coalesce(r.version, d.version)) as run
    from (select * from current_open_item where deployment_id = ${id} and (run_number, slot) < (${runNumber}::int, ${slot}::int)
      order by run_number desc, slot desc limit ${limit + 1}) o
    join deployment d on d.id = o.deployment_id left join run r on r.id = o.run_id order by o.run_number desc, o.slot desc`
  return { ...totals, rows: rowsSchema.parse(rows) }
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
  return new Map(callsSchema.parse(rows).map(({ key, ...call }) => [key, describeCall(call)]))
}

/** Returns the fields that an open item gets from its failed call. */
export function describeCall({ slot, bundleText, code, ...report }: Omit<z.output<typeof callsSchema>[number], 'key'>) {
  const settlements = bundleText === null ? [] : callNamesSchema.parse(JSON.parse(bundleText)).settlements
  const call = settlements.find((step) => step.slot === Math.floor(slot / 256))?.call?.name
  return {
    retryAfterMs: deliverableUntilMs(report),
    ...(call && { call }),
    ...(code !== null && isSlotTaken({ code }) && { needsDeclaration: true }),
  }
}

const bundlesSchema = z.array(z.object({ text: z.string(), runs: z.array(z.string()) }))

/** Returns the steps of these runs. Each bundle is read once. */
async function findSteps(runIds: readonly string[]) {
  const rows = await database().$queryRaw`select (select text from bundle where cid = v.bundle_cid) as text, array_agg(r.id::text) as runs
    from run r join deployment_version v on v.deployment_id = r.deployment_id and v.n = r.version
    where r.id = any(${runIds}::text[]) group by v.bundle_cid`
  return bundlesSchema.parse(rows).map(({ text, runs }) => ({ runs, steps: loadBundle(text, catalogue).content.plan.steps }))
}

/** Whether an extra run could repeat work. It would run the newest version, whichever version has opened an item. */
export async function wouldRunRepeatWork(id: string): Promise<boolean> {
  const rows = await database().$queryRaw`select b.text from deployment d
    join deployment_version v on v.deployment_id = d.id and v.n = d.version join bundle b on b.cid = v.bundle_cid where d.id = ${id}`
  const [bundle] = z.array(z.object({ text: z.string() })).parse(rows)
  return !bundle || mayRepeatWork(loadBundle(bundle.text, catalogue).content, catalogue)
}

/** Lists a deployment’s open items, newest run first. @throws {Fault} `deployment_unknown`. */
export async function listOpenItems({ params: { id }, query }: Call<'listOpenItems'>, request: Request): Reply<'listOpenItems'> {
  const db = database()
  if ((await db.deployment.count({ where: { id } })) === 0) throw deploymentUnknown(id)
  const { rows, total, openedUntilMs } = await readOpenItems(id, query)
  const positioned = rows.map((row) => ({ ...row, id: String(row.slot + 1) }))
  const { page, cursor } = pageOf(positioned, query.limit, ({ runNumber }) => runNumber)
  const runIds = page.map(({ runId }) => runId)
  const [calls, versions] = await Promise.all([describeCalls(runIds), findSteps(runIds)])
  const shortfalls = await findShortfalls(id, page, request)
  const mayRepeat = shortfalls.some(Boolean) && (await wouldRunRepeatWork(id))
  const names = await Promise.all(page.map(({ run }) => findBrickNames(db, id, run.version)))
  const advised = page.map((item, at) => ({ ...item, remedy: shortfalls[at]?.remedy ?? item.remedy }))
  const retries = await retryFieldsOf(id, advised)
  const items = advised.map(({ chain, receiver, ...item }, at) => ({
    ...item,
    reason: withBrickTitles(item.reason, versions.find(({ runs }) => runs.includes(item.runId))?.steps ?? [], catalogue, names[at]),
    ...(item.key === FENCE_KEY && { holdsCalls: true }),
    ...calls.get(`${item.runId}/${item.slot}`),
    target: chain === null || receiver === null ? null : { chain, receiver },
    paydayMs: paydayOfItem(item.key),
    shortfall: shortfalls[at]?.shortfall && { ...shortfalls[at].shortfall, mayRepeatWork: mayRepeat },
    ...retries[at],
  }))
  return openItemListSchema.parse({ items, cursor, total, openedUntilMs })
}

/** Dismisses open items of one of the signed-in owner’s deployments. */
export async function dismissOpenItems({ params: { id }, body }: Call<'dismissOpenItems'>, request: Request): Reply<'dismissOpenItems'> {
  return { dismissed: await installation().dismissOpenItems(await requireOwnerOfRuns(request), id, body) }
}
