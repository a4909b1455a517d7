import { chmodSync, existsSync, mkdirSync, readFileSync, rmSync, statfsSync } from 'node:fs'
import os from 'node:os'
import path from 'node:path'

const SHARED_MEMORY = '/dev/shm'
const MIN_FREE_BYTES = 6 * 2 ** 30

/** A test run names its temporary folders with this prefix and its process id, so that a later run can remove those of a killed one. */
export const TEST_FOLDER_PREFIX = 'phat-tests-'

/**
 * Returns the parent of the tests' temporary folders. Tests create hundreds of databases and install the package twice, which is cheaper in
 * memory. Containers often have a small /dev/shm, or one from which no program can run.
 */
export function chooseTemporaryParent() {
  if (!existsSync(SHARED_MEMORY) || /^\S+ \/dev\/shm .*\bnoexec\b/m.test(readFileSync('/proc/mounts', 'utf8'))) return os.tmpdir()
  const { bavail, bsize } = statfsSync(SHARED_MEMORY)
  return bavail * bsize > MIN_FREE_BYTES ? SHARED_MEMORY : os.tmpdir()
}

/** Gives this process and its children a temporary directory of their own, which is removed when this process exits. */
export function isolateTemporaryFiles() {
  const folder = path.join(chooseTemporaryParent(), `${TEST_FOLDER_PREFIX}${process.pid}`)
  mkdirSync(folder, { recursive: true })
  // Under root, Postgres runs as another user and writes here too.
  chmodSync(folder, 0o1777)
  process.env.TMPDIR = folder
  process.once('exit', () => rmSync(folder, { recursive: true, force: true }))
}
