import { accessSync, constants, existsSync, mkdirSync, statSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { describeWriteError, errorCode, StartupError } from './errors'
import { openJsonFile, readJson } from './json-file'
import { freeServicePort, listenError } from './ports'
import { commandOf, isAlive, startTimeOf, stopGroup } from './processes'

/**
 * Creates the data folder and checks that it is writable.
 * @param others further folders to check, if they exist
 * @throws {StartupError}
 */
export function prepareDataDir(home: string, others: string[] = []): void {
  try {
    // Under root, Postgres runs as another user, who must be able to traverse this folder to reach the database's.
    mkdirSync(path.join(home, 'logs'), { recursive: true, mode: process.getuid?.() === 0 ? 0o711 : 0o700 })
  } catch (error) {
    throw notWritableError(home, error)
  }
  for (const folder of [home, path.join(home, 'logs'), ...others.filter((folder) => existsSync(folder))]) {
    try {
      accessSync(folder, constants.W_OK | constants.X_OK)
    } catch (error) {
      throw notWritableError(folder, error)
    }
  }
}

function ownerOf(folder: string): number | undefined {
  try {
    return statSync(folder).uid
  } catch {
    return undefined
  }
}

const OTHER_FOLDER_HINT = 'or keep data elsewhere with PHAT_DIR=/some/folder npx --no-install phat start'

function notWritableError(folder: string, cause: unknown): StartupError {
  const code = errorCode(cause)
  if (code === 'ENOSPC' || code === 'EDQUOT' || code === 'EROFS') {
    const remedy = code === 'EROFS' ? 'Mount it for writing' : 'Free some disk space'
    return new StartupError(`Cannot write to ${folder}: ${describeWriteError(cause)}.\n${remedy}, ${OTHER_FOLDER_HINT}`, { cause })
  }
  const owner = ownerOf(folder)
  const ownerHint =
    owner === undefined || owner === process.getuid?.() ? '' : ` (it belongs to uid ${owner}, as after a start as another user)`
  const remedy = `Take ownership with: sudo chown -R "$(id -un)" "${folder}"\n${OTHER_FOLDER_HINT}`
  return new StartupError(`Cannot write to ${folder}${ownerHint}.\n${remedy}`, { cause })
}

/** A process as it is recorded in `instance.json` or `processes.json`. */
interface ProcessRecord {
  pid: number
  /** The process’s start time, as `startTimeOf` returns it. */
  birth: string | undefined
  /** A substring of the process’s command line, by which an orphan is recognised. */
  mark: string | undefined
  /** The command that holds the lock, unless it is `phat start`. */
  task: string | undefined
  /** The URL of the web app, once it is ready. */
  address: string | undefined
}

function parseProcessRecord(value: unknown): ProcessRecord | undefined {
  const { pid, birth, mark, task, address }: Record<string, unknown> = typeof value === 'object' ? { ...value } : {}
  if (typeof pid !== 'number' || !Number.isInteger(pid)) return undefined
  const text = (field: unknown) => (typeof field === 'string' ? field : undefined)
  return { pid, birth: text(birth), mark: text(mark), task: text(task), address: text(address) }
}

/**
 * Whether a recorded process is still running. After a reboot or in a new container its id may belong to any other program, even to another
 * installation, so the start time and the command line have to match too.
 */
function isStillRunning({ pid, birth }: ProcessRecord, matches: (command: string | undefined) => boolean): boolean {
  if (pid === process.pid || !isAlive(pid)) return false
  return (birth === undefined || startTimeOf(pid) === birth) && matches(commandOf(pid))
}

const LOCKING_COMMANDS = /start\.mjs|phat(\.mjs)?\S* (start|backup|restore|pack-engine|secrets)/

/** The other process that holds the lock on the data folder, if there is one. */
export function findLockHolder(home: string): ProcessRecord | undefined {
  const holder = parseProcessRecord(readJson(path.join(home, 'instance.json')))
  return holder && isStillRunning(holder, (command) => command === undefined || LOCKING_COMMANDS.test(command)) ? holder : undefined
}

/** The path of the marker file that exists while a restore is incomplete. */
export const restoreMarkerPath = (home: string) => path.join(home, 'restoring')

/**
 * Takes the exclusive lock on the data folder. A stale lock, whose process has exited, is taken over.
 * @param task the command that needs the lock, unless it is `phat start`
 * @throws {StartupError} when another process holds the lock
 */
export function lockDataDir(home: string, task?: string) {
  const lockPath = path.join(home, 'instance.json')
  const file = openJsonFile(lockPath)
  const self = { pid: process.pid, birth: startTimeOf(process.pid), startedAt: new Date().toISOString(), task }
  for (let attempt = 0; ; attempt++) {
    try {
      writeFileSync(lockPath, `${JSON.stringify(self)}\n`, { flag: 'wx', mode: 0o600 })
      break
    } catch (error) {
      if (errorCode(error) !== 'EEXIST') file.remove()
      if (errorCode(error) !== 'EEXIST' || attempt === 3) throw notWritableError(home, error)
      const holder = findLockHolder(home)
      if (holder?.task !== undefined)
        throw new StartupError(`A ${holder.task} is in progress in ${home} (process ${holder.pid}). Wait until it is done.`)
      if (holder !== undefined) {
        const where = holder.address === undefined ? '' : ` at ${holder.address}`
        throw new StartupError(
          `Phat Bricks is already running here${where} (process ${holder.pid}). Use it, stop it with: kill ${holder.pid}\nor run a second one with its own data: PHAT_DIR=.phat2 npx --no-install phat start --port 3001`,
        )
      }
      file.remove()
    }
  }
  return {
    /** Adds the web app's URL to the lock file, so that a second start can point the user to it. */
    announce: (address: string) => file.write({ ...self, address }),
    release: file.remove,
  }
}

/**
 * Returns a function that allocates a port for a service. Ports are saved in `ports.json`, so that URLs survive a restart; a saved port is
 * replaced only if another program has taken it. Repeated calls for one service return the same port.
 */
export function createPortAllocator(home: string): (service: string) => Promise<number> {
  const file = openJsonFile(path.join(home, 'ports.json'))
  const allocated = new Map<string, Promise<number>>()
  // Allocations are serialized, because two concurrent calls of `freeServicePort` can return the same port.
  let queue = Promise.resolve(0)

  async function allocate(service: string) {
    const saved = file.read()[service]
    if (typeof saved === 'number' && Number.isInteger(saved) && (await listenError(saved)) === undefined) return saved
    // A port allocated to another service looks free until that service listens on it.
    const taken = Object.values(file.read())
    let port = await freeServicePort()
    while (taken.includes(port)) port = await freeServicePort()
    file.write({ ...file.read(), [service]: port })
    return port
  }

  return (service) => {
    const port = allocated.get(service) ?? queue.then(() => allocate(service))
    allocated.set(service, port)
    queue = port.catch(() => 0)
    return port
  }
}

/** Saves the port of a service that was found already running, so that other commands can connect to it. */
export function savePort(home: string, service: string, port: number): void {
  const file = openJsonFile(path.join(home, 'ports.json'))
  file.write({ ...file.read(), [service]: port })
}

/** Tracks child processes in `processes.json`. The next start uses the file to stop any orphan that the reaper missed. */
export function openProcessRegistry(home: string) {
  const file = openJsonFile(path.join(home, 'processes.json'))
  return {
    /**
     * @param pid undefined once the process has exited
     * @param mark a substring of the process's command line
     */
    set(service: string, pid: number | undefined, mark: string) {
      const { [service]: _, ...others } = file.read()
      file.write(pid === undefined ? others : { ...others, [service]: { pid, birth: startTimeOf(pid), mark } })
    },
    /** Removes the entries of services that have exited, and the file with its last entry. */
    remove(services: string[]) {
      const others = Object.entries(file.read()).filter(([service]) => !services.includes(service))
      if (others.length === 0) file.remove()
      else file.write(Object.fromEntries(others))
    },
    /** Stops the processes that a killed supervisor left running, and returns the names of their services. */
    async stopOrphans(): Promise<string[]> {
      const orphans = Object.entries(file.read()).flatMap(([service, value]) => {
        const record = parseProcessRecord(value)
        const hasMark = (command: string | undefined) => record?.mark !== undefined && command?.includes(record.mark) === true
        return record && isStillRunning(record, hasMark) ? [{ service, pid: record.pid }] : []
      })
      await Promise.all(orphans.map(({ pid }) => stopGroup(pid)))
      file.remove()
      return orphans.map(({ service }) => service)
    },
  }
}
