import * as z from 'zod'
import type { Query } from './query'
import { hasTable } from './restore-review'

/** The rows of the replaced database that say what was paused or revoked, as JSON by table. */
export type ReplacedRows = Map<string, string>

const rank = (role: string) => `array_position(array['none', 'viewer', 'editor', 'admin'], ${role})`
const deleteMissing = (table: string, ...keys: string[]) =>
  `delete from ${table} t where not exists (select from later l where ${keys.map((key) => `l.${key} = t.${key}`).join(' and ')})`

/** In each statement, `later` is the replaced database’s table. Nothing is resumed, and nobody gets more than they have there. */
const CHANGES: { table: string; label?: string; sql: string }[] = [
  {
    table: 'deployment',
    label: 'paused or closed deployments, which are now paused',
    sql: `update deployment t set status = 'paused', operator_stop = l.operator_stop || '{"status":"paused"}', updated_ms = l.updated_ms
      from later l where l.id = t.id and l.status <> 'running'
        and (t.status = 'running' or t.status = 'paused' and t.operator_stop is null and l.operator_stop is not null)`,
  },
  {
    table: 'deployment',
    sql: `update trigger_cursor t set next_ms = null, waits_ms = null from later l where l.id = t.deployment_id and l.status <> 'running'`,
  },
  {
    // Nodes accept a resume only if its nonce is above that of the pause.
    table: 'deployment',
    sql: 'update owner t set min_nonce = greatest(min_nonce, (select max(act_nonce) + 1 from later where owner_key = t.key))',
  },
  {
    table: 'pass',
    label: 'revoked tokens and links',
    sql: `update pass t set ended_ms = extract(epoch from now()) * 1000
      where ended_ms is null and not exists (select from later l where l.id = t.id and l.ended_ms is null)`,
  },
  { table: 'member', label: 'removed members', sql: deleteMissing('member', 'id') },
  {
    table: 'member',
    label: 'demoted members',
    sql: `update member t set role = l.role from later l where l.id = t.id and ${rank('l.role')} < ${rank('t.role')}`,
  },
  {
    table: 'member',
    label: 'unlinked wallets',
    sql: `update member t set wallet = null, address = null from later l where l.id = t.id and t.wallet <> coalesce(l.wallet, '')`,
  },
  {
    table: 'workflow',
    label: 'restricted workflows',
    sql: `update workflow t set others = l.others from later l where l.id = t.id and ${rank('l.others')} < ${rank('t.others')}`,
  },
  { table: 'workflow_role', label: 'removed workflow roles', sql: deleteMissing('workflow_role', 'workflow_id', 'member_id') },
  {
    table: 'workflow_role',
    label: 'changed workflow roles',
    sql: `insert into workflow_role as t select * from later where workflow_id in (select id from workflow) and member_id in (select id from member)
      on conflict (workflow_id, member_id) do update set role = excluded.role where t.role <> excluded.role`,
  },
  { table: 'status_page', label: 'removed status pages', sql: deleteMissing('status_page', 'slug') },
  {
    table: 'status_page',
    label: 'status pages whose evidence was withdrawn',
    sql: `update status_page t set evidence_version = null from later l
      where l.slug = t.slug and l.evidence_version is null and t.evidence_version is not null`,
  },
  { table: 'auto_publish', label: 'deployments whose archiving was turned off', sql: deleteMissing('auto_publish', 'deployment_id') },
  { table: 'auto_publish', sql: `${deleteMissing('publication', 'deployment_id')} and is_automatic and status = 'pending'` },
  { table: 'operator', label: 'removed operators', sql: `${deleteMissing('operator', 'address')} and banned_ms is null` },
  {
    table: 'operator',
    label: 'banned nodes',
    sql: `insert into operator as t (address, name, source, created_ms, banned_ms)
      select address, name, source, created_ms, banned_ms from later where banned_ms is not null
      on conflict (address) do update set banned_ms = excluded.banned_ms where t.banned_ms is null`,
  },
]

/** Reads the replaced database, which may be of any release, without changing it. */
export async function readReplacedRows(query: Query): Promise<ReplacedRows> {
  const rows: ReplacedRows = new Map()
  for (const table of new Set(CHANGES.map((change) => change.table)))
    if (await hasTable(query, table)) rows.set(table, JSON.stringify(await query(`select * from ${table}`)))
  return rows
}

/** Repeats the replaced database’s pauses and revocations in a restored and migrated one, and returns a line for each kind of change. */
export async function keepLaterStops(query: Query, replaced: ReplacedRows): Promise<string[]> {
  const lines: string[] = []
  for (const { table, label, sql } of CHANGES.filter((change) => replaced.has(change.table))) {
    const later = `with later as (select * from json_populate_recordset(null::${table}, $1))`
    const { length } = await query(`${later} ${sql} returning 1`, [replaced.get(table)])
    if (label && length > 0) lines.push(`${label}: ${length}`)
  }
  return lines
}

const timesSchema = z.array(z.object({ ms: z.number().nullable() }))
/** Tables whose rows are never deleted, with the column that says when one last changed. */
const CHANGE_TIMES = { deployment: 'updated_ms', audit_entry: 'at_ms' }

/** Returns the time of the last change to a deployment or of the last audited action, or 0 if there is none. */
export async function readLastChangeMs(query: Query): Promise<number> {
  const times = [0]
  for (const [table, column] of Object.entries(CHANGE_TIMES))
    if (await hasTable(query, table))
      times.push(timesSchema.parse(await query(`select max(${column})::float8 as ms from ${table}`))[0]?.ms ?? 0)
  return Math.max(...times)
}
