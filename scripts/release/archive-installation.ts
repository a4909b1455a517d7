import { execFileSync } from 'node:child_process'
import { readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { brotliCompressSync, constants } from 'node:zlib'

const WAL_PAGE_BYTES = 8192
const WAL_SEGMENT_BYTES = 2 ** 24
const DB_SHUTDOWNED = 1

/** Logs, and files that name paths of the recording machine. A start writes them again. */
const LEFT_OUT = /(^|\/)(logs\/.*|postgres\.log|postmaster\.opts)$/

/**
 * Erases the write-ahead log except for its last checkpoint, which is all that Postgres reads after a clean shutdown. The rest would
 * double the archive’s size.
 */
function trimWriteAheadLog(dataFolder: string): void {
  // In PostgreSQL’s ControlFileData, `state` is at byte 16 and `checkPoint` at byte 32.
  const control = readFileSync(path.join(dataFolder, 'global/pg_control'))
  if (control.readInt32LE(16) !== DB_SHUTDOWNED) throw new Error(`Postgres in ${dataFolder} was not shut down cleanly. Record again.`)
  const checkpoint = Number(control.readBigUInt64LE(32))
  const firstKept = checkpoint - (checkpoint % WAL_PAGE_BYTES)
  const folder = path.join(dataFolder, 'pg_wal')
  for (const name of readdirSync(folder).filter((entry) => /^[0-9A-F]{24}$/.test(entry))) {
    const file = path.join(folder, name)
    const offset = firstKept - Number.parseInt(name.slice(16), 16) * WAL_SEGMENT_BYTES
    // The checkpoint’s record may continue on the next page, and the first page has the segment’s header.
    const end = offset + 2 * WAL_PAGE_BYTES
    if (offset >= WAL_SEGMENT_BYTES || end <= 0) rmSync(file)
    else writeFileSync(file, readFileSync(file).fill(0, WAL_PAGE_BYTES, Math.max(offset, WAL_PAGE_BYTES)))
  }
}

/** Returns the stopped data folders `names` of `parent` as a tar archive, compressed with Brotli. */
export function archiveInstallation(parent: string, names: string[]): Buffer {
  for (const name of names) trimWriteAheadLog(path.join(parent, name, 'postgres/data'))
  const entries = names.flatMap((name) => readdirSync(path.join(parent, name), { recursive: true, withFileTypes: true }))
  const pathsOf = (list: typeof entries) =>
    list.map(({ parentPath, name }) => path.relative(parent, path.join(parentPath, name))).filter((file) => !LEFT_OUT.test(file))
  const folders = pathsOf(entries.filter((entry) => entry.isDirectory())).sort()
  // Every database has nearly the same catalogue files. Sorted by name, they fall into one window of the compressor.
  const files = pathsOf(entries.filter((entry) => entry.isFile()).sort((a, b) => a.name.localeCompare(b.name)))
  const input = [...names, ...folders, ...files].join('\n')
  const tar = execFileSync('tar', ['-cf', '-', '--no-recursion', '-T', '-'], { cwd: parent, input, maxBuffer: 2 ** 30 })
  if (tar.includes(parent)) throw new Error(`A file of the installation names ${parent}. Add it to LEFT_OUT in archive-installation.ts.`)
  return brotliCompressSync(tar, { params: { [constants.BROTLI_PARAM_QUALITY]: 9, [constants.BROTLI_PARAM_LGWIN]: 24 } })
}
