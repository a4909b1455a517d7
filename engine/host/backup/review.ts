import { existsSync } from 'node:fs'
import path from 'node:path'
import { Fault } from '../../../bricks/kit/fault'
import { auditFromShell } from '../../adapters/prisma/safeguards/audit-from-shell'
import { keepLaterStops, type ReplacedRows, readLastChangeMs, readReplacedRows } from '../../adapters/prisma/safeguards/later-stops'
import { type Query, withQuery } from '../../adapters/prisma/safeguards/query'
import { confirmRestore, hasTable, listRestoreReview, readRestore } from '../../adapters/prisma/safeguards/restore-review'
import { applyMigrations } from '../../adapters/prisma/schema/migrate'
import { withDatabaseOf } from './lock-folder'
import { instanceIn } from './source'

const MAX_LISTED = 20
const UNSENT_REPORTS =
  'Reports that the original signed stay valid for 10 minutes by default, so a payment without an id could be made twice. If you have such payments, wait that long after stopping the original before this copy runs.'

type Replaced = { rows: ReplacedRows; changedMs: number }

/** Reads the installation that a restore replaces, from its data folder or its database URL. @throws {Fault} `backup_refused`. */
export async function readReplaced(place: string, instance: string, env: NodeJS.ProcessEnv): Promise<Replaced> {
  const refuse = (message: string, remedy: string) => new Fault('backup_refused', message, { remedy })
  const remedy = 'Nothing was changed. Name the original’s data folder or Postgres URL, or leave out --replaces.'
  async function read(databaseUrl: string) {
    const owner = await instanceIn(databaseUrl)
    if (owner !== instance) throw refuse(`The backup is of ${instance}, but --replaces names ${owner ?? 'no installation'}.`, remedy)
    return withQuery(databaseUrl, async (query) => ({ rows: await readReplacedRows(query), changedMs: await readLastChangeMs(query) }))
  }
  if (/^postgres(ql)?:\/\//.test(place)) return read(place)
  const home = path.resolve(place)
  if (!existsSync(path.join(home, 'postgres/password'))) throw refuse('--replaces names no folder with an embedded database.', remedy)
  const { DATABASE_URL: _, ...others } = env
  return withDatabaseOf(home, { ...others, PHAT_DIR: home }, { task: 'backup', refuse }, read)
}

/** Migrates a restored database, applies the later pauses and revocations to it, and describes them. */
export async function applyReplaced(databaseUrl: string, { rows, changedMs }: Replaced, migrationsDir: string): Promise<string[]> {
  // Older data lacks the members and tokens that were added since, which would count as revoked.
  if (changedMs < (await withQuery(databaseUrl, readLastChangeMs)))
    return ['Warning: the data that --replaces names is older than the backup, so nothing was taken from it.']
  await applyMigrations(databaseUrl, { migrationsDir })
  const kept = await withQuery(databaseUrl, (query) => keepLaterStops(query, rows))
  if (kept.length === 0) return ['The replaced installation has no later pause or revocation.']
  return ['Kept from the replaced installation:', ...kept.map((line) => `  ${line}`)]
}

const listSections = async (query: Query): Promise<string[]> =>
  (await listRestoreReview(query)).flatMap(({ title, count, names }) => [
    `  ${title}:`,
    ...names.slice(0, MAX_LISTED).map((name) => `    ${name.replace(/\p{Cc}/gu, ' ')}`),
    ...(count > MAX_LISTED ? [`    and ${count - MAX_LISTED} more`] : []),
  ])

/** Returns the lines that tell an admin what to review after a restore. */
export async function describeReview(query: Query): Promise<string[]> {
  const sections = await listSections(query)
  return [
    ...(sections.length > 0 ? ['Review these, which may have been paused or revoked after the backup:', ...sections] : []),
    'All sessions and invitations have ended.',
    UNSENT_REPORTS,
    (await readRestore(query))?.state === 'held'
      ? 'This copy starts ON HOLD: nothing runs, and its API tokens, links, wallet sign-ins and status pages are off, until an admin confirms.'
      : 'Warning: this copy runs as soon as it starts; --hold prevents that. Archiving and the outside monitor’s pings wait until an admin confirms.',
    'Confirm on the Admin page, or with “phat restore --confirm”.',
  ]
}

/** Confirms a restore for someone with a shell on the machine, and returns what is active from now on. */
export async function confirmFromShell(query: Query): Promise<string[]> {
  const record = await readRestore(query)
  if (!record || record.state === 'confirmed') return ['No restore waits for a confirmation.']
  await query('begin')
  await confirmRestore(query)
  if (await hasTable(query, 'audit_entry')) await auditFromShell(query, 'confirmRestore', 'Confirm the restore')
  await query('commit')
  return ['The restore is confirmed.', ...(await listSections(query))]
}
