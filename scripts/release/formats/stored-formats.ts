import { execFileSync } from 'node:child_process'
import { chmodSync, existsSync, mkdtempSync, readFileSync, rmSync } from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { brotliDecompressSync } from 'node:zlib'
import { connect } from '../../../engine/adapters/prisma/connect'
import { decompress } from '../../../engine/adapters/prisma/retention/compression'
import { listRelations } from '../../../engine/adapters/prisma/schema/tables'
import { MANIFEST, readManifest, tableOf } from '../../../engine/host/backup/contents'
import { readEncryptedArchive } from '../../../engine/host/backup/sealed-file'
import { startPostgres } from '../../../engine/host/supervisor/postgres/start-postgres'
import { THROWAWAY } from '../throwaway'

/** The file that lists the formats in a recording’s archive or backup, which take too long to open in a unit test. */
export const STORED_FORMATS = 'stored-formats.json'

/** Unpacks a recording’s archive into a temporary folder, which the caller removes. */
export function unpackInstallation(folder: string): string {
  const input = brotliDecompressSync(readFileSync(path.join(folder, 'installation.tar.br')))
  const temporary = mkdtempSync(path.join(os.tmpdir(), 'phat-released-'))
  // Under root, Postgres runs as another user, who must be able to traverse this folder.
  chmodSync(temporary, 0o711)
  execFileSync('tar', ['-xpf', '-', '-C', temporary], { input })
  return temporary
}

/** Starts the Postgres of an unpacked data folder. The copy is thrown away, so nothing waits for the disk. */
export const startUnpackedPostgres = (home: string) => startPostgres({ dir: path.join(home, 'postgres'), settings: { fsync: 'off' } })

/** Lists the tables that have rows. */
export async function readDatabaseFormats(url: string): Promise<string[]> {
  const client = await connect(url)
  try {
    const found: string[] = []
    for (const { kind, name, sql } of await listRelations(client))
      if (kind === 'table' && (await client.query(`select from ${sql} limit 1`)).rowCount) found.push(`table:${name}`)
    return found.sort()
  } finally {
    await client.end()
  }
}

export async function readFolderFormats(home: string): Promise<string[]> {
  const { url, stop } = await startUnpackedPostgres(home)
  return readDatabaseFormats(url).finally(stop)
}

/** Lists a backup’s format, its tables that have rows, and the packings of its runs, each of which it unpacks. */
export async function readBackupFormats(folder: string): Promise<string[]> {
  const file = path.join(folder, 'installation.backup')
  const found = new Set<string>()
  for await (const entry of readEncryptedArchive(file, THROWAWAY.backupPassphrase)) {
    const table = tableOf(entry)
    if (entry.name === MANIFEST) found.add(readManifest(file, entry).format)
    if (table) found.add(`table:${table}`)
    if (table !== 'packed_run') continue
    for (const [, hex = ''] of String(entry.bytes).matchAll(/\t\\\\x(\w+)/g)) {
      const packed = Buffer.from(hex, 'hex')
      JSON.parse(await decompress(packed))
      found.add(`packed-run:${packed[0]}`)
    }
  }
  return [...found].sort()
}

/** The formats in the installation’s folder, the node’s folder and the backup. */
export type StoredFormats = Partial<Record<'phat' | 'node' | 'backup', string[]>>

export function loadStoredFormats(folder: string): StoredFormats {
  const file = path.join(folder, STORED_FORMATS)
  return existsSync(file) ? JSON.parse(readFileSync(file, 'utf8')) : {}
}

/** Opens a new recording, and lists the parts that add a format to `known`. Tests open each listed part again, so the others are left out. */
export async function readStoredFormats(folder: string, known: readonly string[]): Promise<StoredFormats> {
  const temporary = unpackInstallation(folder)
  try {
    const stored: StoredFormats = {}
    for (const part of ['phat', 'node', 'backup'] as const) {
      if (part === 'backup' && !existsSync(path.join(folder, 'installation.backup'))) continue
      const formats = await (part === 'backup' ? readBackupFormats(folder) : readFolderFormats(path.join(temporary, part)))
      const covered = [...known, ...Object.values(stored).flat()]
      if (formats.some((format) => !covered.includes(format))) stored[part] = formats
    }
    return stored
  } finally {
    rmSync(temporary, { recursive: true, force: true })
  }
}
