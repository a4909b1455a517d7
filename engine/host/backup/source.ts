import { existsSync, readFileSync } from 'node:fs'
import path from 'node:path'
import { Fault } from '../../../bricks/kit/fault'
import { connectOrExplain } from '../../adapters/prisma/open-connection'
import { appliedNames } from '../../adapters/prisma/schema/check-database'
import { readDatabaseOccupancy } from '../../adapters/prisma/schema/database-occupancy'
import { openVault } from '../../adapters/vault'
import { KEY_VARIABLES, pickVariables, SETTING_VARIABLES } from '../start/saved-env'
import { restoreMarkerPath } from '../supervisor/data-dir'
import { missingVariables, recordedSettings } from '../supervisor/required-variables'
import { SETTINGS_FILES } from './contents'
import { withDatabaseOf } from './lock-folder'
import type { EncryptionOptions, Entry } from './sealed-file'

/** A request to write an archive of an installation. */
export interface ArchiveRequest {
  file: string
  replace: boolean
  /** Writes the archive even if it lacks a key or blocks. */
  incomplete?: boolean
  env: NodeJS.ProcessEnv
  /** Called once the installation is found. */
  seal(): Promise<EncryptionOptions>
}

/** An installation whose database is reachable. */
export interface Source {
  home: string
  instance: string
  databaseUrl: string
  seal: EncryptionOptions
  /** The variables that the installation was started with, but that are not set for this command. */
  unset: string[]
  /** The installation’s variables: the settings of its last start, and the keys in this command’s environment. */
  variables: Record<string, string>
  /** Lines to print if the settings may not be those that the caller expects. */
  warnings: string[]
}

const refused = (message: string, remedy: string) => new Fault('backup_refused', message, { remedy })

/** Finds the installation in `PHAT_DIR`, running or not, and checks that its keys and database belong together. */
export async function withSource<T>({ env, incomplete, seal: askSeal }: ArchiveRequest, work: (source: Source) => Promise<T>): Promise<T> {
  const home = path.resolve(env.PHAT_DIR || '.phat')
  const unset = missingVariables(home, env)
  checkFolder(home, env, incomplete ? unset.filter((name) => name === 'DATABASE_URL') : unset)
  const { instance } = openVault(home, { create: false })
  const seal = await askSeal()
  const runWithDatabase = async (databaseUrl: string) => {
    const owner = await instanceIn(databaseUrl)
    if (owner !== null && owner !== instance)
      throw refused(
        `The keys in ${home} belong to ${instance}, but the database belongs to ${owner ?? 'no installation'}.`,
        'Set PHAT_DIR and DATABASE_URL as the installation has them, and let its first start finish.',
      )
    return work({ home, instance, databaseUrl, seal, unset, ...readVariables(home, env) })
  }
  return withDatabaseOf(home, env, { task: 'backup', refuse: refused }, runWithDatabase)
}

function readVariables(home: string, env: NodeJS.ProcessEnv): Pick<Source, 'variables' | 'warnings'> {
  const given = pickVariables(env, SETTING_VARIABLES)
  const recorded = recordedSettings(home)
  const variables = { ...pickVariables(env, KEY_VARIABLES), ...(recorded ?? given) }
  if (!recorded)
    return {
      variables,
      warnings: [
        'Warning: settings such as PHAT_ALLOW_HOSTS were taken from this shell, because this version has not yet started in the data folder.',
      ],
    }
  const ignored = Object.keys(given).filter((name) => given[name] !== recorded[name])
  const warning = `Warning: this shell’s ${ignored.join(', ')} was ignored. The file has the settings of the installation’s last start.`
  return { variables, warnings: ignored.length > 0 ? [warning] : [] }
}

function checkFolder(home: string, env: NodeJS.ProcessEnv, missing: readonly string[]) {
  if (existsSync(restoreMarkerPath(home))) throw refused(`A restore into ${home} has not finished.`, 'Let it finish, or run it again.')
  if (!existsSync(path.join(home, 'keys.json')))
    throw refused(
      `There is no keys.json in ${home}.`,
      'Set PHAT_DIR to the data folder, on a machine that has the keys, and run this as its owner.',
    )
  if (missing.length > 0)
    throw refused(
      `The installation was started with ${missing.join(', ')}, and this command without.`,
      'Set the same environment variables here: the backup needs them. If a key is lost, “phat backup --incomplete” saves the rest.',
    )
  if (!env.DATABASE_URL && !existsSync(path.join(home, 'postgres/password')))
    throw refused(`There is no database in ${home}.`, 'Set DATABASE_URL as the installation has it.')
}

/** Returns the id of the installation that owns a database: null before its first engine, and undefined if it lacks the tables. */
export async function instanceIn(databaseUrl: string): Promise<string | null | undefined> {
  const client = await connectOrExplain(databaseUrl)
  const migrations = await appliedNames(client).finally(() => client.end())
  return migrations.length === 0 ? undefined : (await readDatabaseOccupancy(databaseUrl)).instance
}

export const settingsEntries = (home: string): Entry[] =>
  SETTINGS_FILES.filter((name) => existsSync(path.join(home, name))).map((name) => ({ name, bytes: readFileSync(path.join(home, name)) }))
