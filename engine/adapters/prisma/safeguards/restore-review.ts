// A restore runs these queries before any migration, so they must work on the schema of every release.

import * as z from 'zod'
import { type RestoreRecord, type ReviewSection, restoreRecordSchema } from '../../../protocol/health/restore'
import { destinationSecretName } from '../../../protocol/observe/destination-secret'
import { forgetTimeline } from './failovers'
import type { Query } from './query'
import { skipLostNonces } from './skip-nonces'

const MAX_NAMES = 500

const running = (test: string) => `select d.name || ' (' || left(d.id, 10) || ')' from deployment d
  join deployment_version v on v.deployment_id = d.id and v.n = d.version
  where d.status = 'running' and v.signed_act #> '{act,terms,committee,operators}' ${test}`
const deploymentsIn = (table: string) =>
  `select name || ' (' || left(id, 10) || ')' from deployment where id in (select deployment_id from ${table})`
const credentials = (kind: string) => `select concat(coalesce(nullif(p.name, ''), p.subject), ' (' || m.name || ')') from pass p
  left join member m on m.id = coalesce(p.member_id, p.maker_id)
  where p.kind = '${kind}' and p.ended_ms is null and coalesce(p.expires_ms > extract(epoch from now()) * 1000, true)`

const SECTIONS = [
  {
    kind: 'simulated',
    title: 'Active deployments on simulated workers, which may repeat the messages sent since the backup',
    table: 'deployment',
    sql: running('is null'),
  },
  { kind: 'on_nodes', title: 'Active deployments on operators’ nodes', table: 'deployment', sql: running('is not null') },
  {
    kind: 'keys',
    title: 'Owners and approvers, which may have been replaced',
    table: 'deployment',
    sql: `select d.name || ': owner ' || d.owner_key || ', approvers ' || string_agg(a.key, ', ' order by a.key) from deployment d
      join deployment_version v on v.deployment_id = d.id and v.n = d.version
      cross join jsonb_array_elements_text(v.signed_act #> '{act,terms,approvers,keys}') a(key)
      where d.status <> 'closed' group by d.id`,
  },
  {
    kind: 'secrets',
    title: 'Secrets',
    table: 'secret',
    sql: `select case when starts_with(name, '${destinationSecretName()}') then 'An alert channel' else name end
      || ' (' || left(owner, 10) || ')' from secret`,
  },
  { kind: 'members', title: 'Members', table: 'member', sql: `select name || ' (' || role || ')' from member` },
  { kind: 'tokens', title: 'API tokens', table: 'pass', sql: credentials('token') },
  { kind: 'links', title: 'Read-only links', table: 'pass', sql: credentials('link') },
  {
    kind: 'operators',
    title: 'Operators whose nodes may connect',
    table: 'operator',
    sql: `select name from operator o where to_jsonb(o)->>'banned_ms' is null`,
  },
  { kind: 'status_pages', title: 'Public status pages', table: 'status_page', sql: deploymentsIn('status_page') },
  {
    kind: 'archiving',
    title: 'Public archiving of evidence',
    table: 'auto_publish',
    sql: deploymentsIn(`auto_publish union select deployment_id from publication where status = 'pending'`),
  },
]

const namesSchema = z.array(z.object({ name: z.string(), count: z.int() }))
const recordsSchema = z.array(z.object({ record: restoreRecordSchema.nullable() }))

export const hasTable = async (query: Query, table: string): Promise<boolean> =>
  (await query('select 1 as found where to_regclass($1::text) is not null', [table])).length > 0

/** Lists what is active now, and may have been paused or revoked after the backup. */
export async function listRestoreReview(query: Query): Promise<ReviewSection[]> {
  const sections: ReviewSection[] = []
  for (const { kind, title, table, sql } of SECTIONS) {
    if (!(await hasTable(query, table))) continue
    const rows = namesSchema.parse(
      await query(`select name, (count(*) over ())::int as count from (${sql}) t(name) order by 1 limit ${MAX_NAMES}`),
    )
    if (rows[0]) sections.push({ kind, title, count: rows[0].count, names: rows.map(({ name }) => name) })
  }
  return sections
}

/** Marks a database as restored. Sessions and invitations end, because any of them may have been ended or used after the backup. */
export async function markRestored(query: Query, record: RestoreRecord): Promise<void> {
  const firstNonce = await skipLostNonces(query, record)
  await query('alter table instance add column if not exists restore jsonb')
  await query('alter table instance alter column restore type jsonb using null')
  await query('update instance set restore = $1::jsonb', [JSON.stringify({ ...record, firstNonce })])
  // The backup may be from an earlier timeline of this server, which is no failover of the copy.
  await forgetTimeline(query)
  if (await hasTable(query, 'pass'))
    await query(`update pass set ended_ms = $1 where ended_ms is null and kind in ('session', 'invitation', 'node_invitation')`, [
      record.restoredMs,
    ])
}

/** Returns the last restore, or null if the database was never restored. */
export const readRestore = async (query: Query): Promise<RestoreRecord | null> =>
  recordsSchema.parse(await query(`select to_jsonb(i)->'restore' as record from instance i`))[0]?.record ?? null

/** Confirms the last restore, and wakes the uploads that have waited for it. */
export async function confirmRestore(query: Query): Promise<void> {
  await query(`update instance set restore = restore || '{"state":"confirmed"}' returning pg_notify('phat_publications', '')::text`)
}
