import { existsSync, readdirSync, renameSync, rmSync, statSync, writeFileSync } from 'node:fs'
import { open } from 'node:fs/promises'
import path from 'node:path'
import { Fault } from '../../../bricks/kit/fault'
import { isAlive } from '../supervisor/processes'
import { checkIsArchive } from './sealed-file'

const PARTIAL_FILE_SUFFIX = /\.phat-(\d+)\.part$/
const ABANDONED_AFTER_MS = 3_600_000

/**
 * Writes a temporary file and renames it once it is complete, so that an existing file stays until then. `write` may call `commit`
 * to have it renamed before it returns. @throws {Fault} `backup_refused`.
 */
export async function createFileAtomically<T>(
  file: string,
  replace: boolean,
  write: (tempFile: string, commit: () => Promise<void>) => Promise<T>,
): Promise<T> {
  if (existsSync(file) && !replace) throw new Fault('backup_refused', `${file} exists.`, { remedy: 'Name another file, or add --replace.' })
  if (existsSync(file)) await checkIsArchive(file)
  const tempFile = `${file}.phat-${process.pid}.part`
  try {
    // In a container, a killed backup may have had the same process id.
    rmSync(tempFile, { force: true })
    writeFileSync(tempFile, '', { mode: 0o600, flag: 'wx' })
  } catch (cause) {
    throw new Fault('backup_refused', `Cannot write to ${path.dirname(file)} (${(cause as NodeJS.ErrnoException).code}).`, {
      remedy: 'Name a file in a folder that exists, has free space, and that you may write to.',
      cause,
    })
  }
  const remove = () => rmSync(tempFile, { force: true })
  let isCommitted = false
  async function commit() {
    if (isCommitted) return
    renameSync(tempFile, file)
    isCommitted = true
    await flushFolder(path.dirname(file))
  }
  process.once('exit', remove)
  try {
    removeAbandonedFiles(file)
    const result = await write(tempFile, commit)
    await commit()
    return result
  } finally {
    process.off('exit', remove)
    remove()
  }
}

/** Fsyncs a folder so that a rename survives a power failure, if the folder is readable and its file system supports that. */
async function flushFolder(folder: string) {
  try {
    const handle = await open(folder)
    await handle.sync().finally(() => handle.close())
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'EIO') throw error
  }
}

/**
 * Removes the partial files of killed backups. One for another target file is kept for an hour, because it may be in progress on a machine
 * that shares the folder.
 */
function removeAbandonedFiles(file: string) {
  const folder = path.dirname(file)
  try {
    for (const name of readdirSync(folder)) {
      const [, pid] = PARTIAL_FILE_SUFFIX.exec(name) ?? []
      if (pid === undefined || isAlive(Number(pid))) continue
      const partialFile = path.join(folder, name)
      if (name.replace(PARTIAL_FILE_SUFFIX, '') === path.basename(file) || Date.now() - statSync(partialFile).mtimeMs > ABANDONED_AFTER_MS)
        rmSync(partialFile)
    }
  } catch {
    // The files belong to another user, which must not prevent the backup.
  }
}
