import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { Fault } from '../../../bricks/kit/fault'
import { listDeploymentsOnNodes } from '../../adapters/prisma/queries/deployments-on-nodes'
import { beginRestore } from '../../adapters/prisma/queries/load-snapshot'
import type { Layout } from '../../adapters/prisma/queries/snapshot'
import { withQuery } from '../../adapters/prisma/safeguards/query'
import { recordBackup } from '../../adapters/prisma/safeguards/record-backup'
import { restartObserving } from '../../adapters/prisma/safeguards/restart-observing'
import { markRestored } from '../../adapters/prisma/safeguards/restore-review'
import { recordRestore } from '../../adapters/vault'
import { DATABASE_VARIABLES, pickVariables, variablesFile } from '../start/saved-env'
import { findLockHolder, prepareDataDir, restoreMarkerPath } from '../supervisor/data-dir'
import { TOKEN_UNSET } from '../supervisor/warnings'
import { FOLDER_FILES, MANIFEST, readManifest, tableOf } from './contents'
import { type InspectedBackup, inspectBackup } from './inspect'
import { withLockedFolder } from './lock-folder'
import { recoveryHint } from './recovery-hint'
import { applyReplaced, describeReview, readReplaced } from './review'
import { readEncryptedArchive } from './sealed-file'
import { instanceIn } from './source'

export interface RestoreOptions {
  file: string
  env: NodeJS.ProcessEnv
  migrationsDir: string
  /** Whether the copy runs nothing until an admin confirms the restore. */
  hold?: boolean
  /** The data folder or database URL of the original, whose later pauses and revocations are kept. */
  replaces?: string | undefined
  /** Called once the folder is known to be free. */
  passphrase(): Promise<string>
}

/** What a folder may hold and still count as empty. */
const IGNORED_FILES = ['logs', 'lost+found', 'instance.json', 'ports.json', 'processes.json', '.DS_Store']

/**
 * Restores a file into an empty data folder and database. A marker stays in the folder until it is done, so that `phat start` refuses the
 * folder and the same command can resume.
 */
export async function restore({
  file,
  env,
  migrationsDir,
  hold = false,
  replaces,
  passphrase: askPassphrase,
}: RestoreOptions): Promise<InspectedBackup> {
  const home = path.resolve(env.PHAT_DIR || '.phat')
  checkFolderEmpty(home, file)
  const passphrase = await askPassphrase()
  const backup = await inspectBackup(file, passphrase, migrationsDir)
  const { database, variables, madeAt, terms = {} } = backup.manifest
  const savedVariables = { ...variables, ...(database ? pickVariables(env, DATABASE_VARIABLES) : {}) }
  const replaced = database && replaces !== undefined && (await readReplaced(replaces, backup.manifest.instance, env))
  prepareDataDir(home)
  await withLockedFolder(home, 'restore', async (startDatabase) => {
    checkFolderEmpty(home, file)
    const writeRestoreMarker = () => writeFileSync(restoreMarkerPath(home), '', { flag: 'a', flush: true })
    const writeFiles = () => {
      writeRestoreMarker()
      writeFolder(home, backup, savedVariables)
    }
    if (database === null) writeFiles()
    else {
      if (!env.DATABASE_URL) writeRestoreMarker()
      const databaseUrl = env.DATABASE_URL || (await startDatabase())
      await load({ file, passphrase, home, backup, database, hold, writeFiles }, databaseUrl)
      if (replaced) backup.lines.push(...(await applyReplaced(databaseUrl, replaced, migrationsDir)))
      backup.lines.push(...(await withQuery(databaseUrl, describeReview)))
      backup.lines.push(...recoveryHint(await listDeploymentsOnNodes(databaseUrl)))
      recordRestore(home, { fromMs: Date.parse(madeAt), toMs: Date.now(), terms })
    }
    rmSync(restoreMarkerPath(home))
  })
  const secret = Object.keys(pickVariables(savedVariables, ['PHAT_SECRETS_KEY', 'PHAT_RELAYER_KEY', ...DATABASE_VARIABLES]))
  if (secret.length > 0)
    backup.lines.push(
      `${variablesFile(home)} now holds ${secret.join(', ')} in plain text. Remove any value that must not be on disk, and set it as an environment variable instead.`,
    )
  if (backup.hasMembers && !env.PHAT_ACCESS_TOKEN) backup.lines.push(TOKEN_UNSET)
  return backup
}

function checkFolderEmpty(home: string, file: string) {
  const remedy = 'Nothing was changed. Name a new folder with PHAT_DIR, or move this one away while nothing runs in it.'
  const holder = findLockHolder(home)
  if (holder) throw new Fault('backup_refused', `${home} is in use by process ${holder.pid}.`, { remedy })
  if (!existsSync(home) || existsSync(restoreMarkerPath(home))) return
  const existingFiles = readdirSync(home).filter((name) => !IGNORED_FILES.includes(name) && path.join(home, name) !== path.resolve(file))
  if (existingFiles.length > 0)
    throw new Fault('backup_refused', `${home} is not empty: it holds ${existingFiles.slice(0, 6).join(', ')}.`, { remedy })
}

function writeFolder(home: string, { files }: InspectedBackup, variables: Record<string, string>) {
  // An interrupted restore may have been of a different file.
  for (const leftover of [...FOLDER_FILES.map((name) => path.join(home, name)), variablesFile(home)]) rmSync(leftover, { force: true })
  const put = (file: string, content: Buffer | string) => {
    mkdirSync(path.dirname(file), { recursive: true, mode: 0o700 })
    writeFileSync(file, content, { mode: 0o600, flush: true })
  }
  for (const { name, bytes } of files) put(path.join(home, name), bytes)
  if (Object.keys(variables).length > 0) put(variablesFile(home), `${JSON.stringify(variables, null, 2)}\n`)
}

interface Load {
  file: string
  passphrase: string
  home: string
  backup: InspectedBackup
  database: Layout
  hold: boolean
  /** Called once the database is known to accept the restore. */
  writeFiles(): void
}

async function load({ file, passphrase, home, backup, database, hold, writeFiles }: Load, databaseUrl: string) {
  const { madeAt } = backup.manifest
  // The marker records what was about to be committed to which database. A kill just after the commit leaves a complete database.
  const { host, pathname } = URL.canParse(databaseUrl) ? new URL(databaseUrl) : { host: '', pathname: '' }
  const committing = `${madeAt} ${host}${pathname}`
  const wasCommitting = existsSync(restoreMarkerPath(home)) && readFileSync(restoreMarkerPath(home), 'utf8') === committing
  if (wasCommitting && (await instanceIn(databaseUrl)) !== undefined) return writeFiles()
  const loading = await beginRestore(databaseUrl, database, backup.migrations)
  try {
    writeFiles()
    for await (const entry of readEncryptedArchive(file, passphrase)) {
      if (entry.name === MANIFEST && readManifest(file, entry).madeAt !== madeAt)
        throw new Fault('backup_unreadable', `${file} was replaced while it was read.`, { remedy: 'Run this again.' })
      const table = tableOf(entry)
      if (table !== undefined) await loading.add(table, entry.bytes)
    }
    const backupMs = Date.parse(madeAt)
    await markRestored(loading.query, { backupMs, restoredMs: Date.now(), state: hold ? 'held' : 'unconfirmed' })
    await restartObserving(loading.query)
    if (!backup.manifest.lacks?.length) await recordBackup(loading.query, backupMs)
    writeFileSync(restoreMarkerPath(home), committing, { flush: true })
    await loading.commit()
    if (loading.added.length > 0) backup.lines.push(`Columns that were added manually were restored as text: ${loading.added.join(', ')}.`)
    if (loading.foreign.length > 0) backup.lines.push(`Tables of other programs were left out: ${loading.foreign.join(', ')}.`)
  } finally {
    await loading.close()
  }
}
