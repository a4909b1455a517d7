import { accessSync, constants, existsSync, mkdirSync, statSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { Refusal } from './errors.mjs'
import { openKeptJson, readJson } from './json-file.mjs'
import { whyUnwritten } from './log-file.mjs'
import { freePort, whyNotFree } from './ports.mjs'
import { birthOf, commandOf, isAlive, stopGroup } from './processes.mjs'

/**
 * Makes the folder for data, and makes sure that it can be written, and whatever else will be.
 * @param {string} home @param {string[]} others those that exist count @throws {Refusal}
 */
export function prepareHome(home, others = []) {
  try {
    // Root lets others pass through, to the database's own folder and nothing else: Postgres runs as another user there.
    mkdirSync(path.join(home, 'logs'), { recursive: true, mode: process.getuid?.() === 0 ? 0o711 : 0o700 })
  } catch (error) {
    throw unwritable(home, error)
  }
  for (const folder of [home, path.join(home, 'logs'), ...others.filter((folder) => existsSync(folder))]) {
    try {
      accessSync(folder, constants.W_OK | constants.X_OK)
    } catch (error) {
      throw unwritable(folder, error)
    }
  }
}

/** @param {string} folder */
function ownerOf(folder) {
  try {
    return statSync(folder).uid
  } catch {
    return undefined
  }
}

/** @param {unknown} error */
const codeOf = (error) => (error instanceof Error && 'code' in error ? error.code : undefined)

const ELSEWHERE = 'or keep data elsewhere with PHAT_DIR=/some/folder npx phat start'

/** @param {string} folder @param {unknown} cause */
function unwritable(folder, cause) {
  const code = codeOf(cause)
  if (code === 'ENOSPC' || code === 'EDQUOT' || code === 'EROFS') {
    const remedy = code === 'EROFS' ? 'Mount it for writing' : 'Make room there'
    return new Refusal(`Cannot write to ${folder}: ${whyUnwritten(cause)}.\n${remedy}, ${ELSEWHERE}`, { cause })
  }
  const owner = ownerOf(folder)
  const whose = owner === undefined || owner === process.getuid?.() ? '' : ` (it belongs to uid ${owner}, as after a start as another user)`
  const remedy = `Give it to yourself with: sudo chown -R "$(id -un)" "${folder}"\n${ELSEWHERE}`
  return new Refusal(`Cannot write to ${folder}${whose}.\n${remedy}`, { cause })
}

/**
 * Whether a process that was written down still runs.
 * @param {Record<string, any>} noted @param {(command: string | undefined) => boolean} isLike of its command line, where the system tells
 */
function stillRuns({ pid, birth }, isLike) {
  if (!Number.isInteger(pid) || pid === process.pid || !isAlive(pid)) return false
  // After a reboot, or in a fresh container, the number may belong to any other program, another installation’s too.
  return (birth === undefined || birthOf(pid) === birth) && isLike(commandOf(pid))
}

/** The process that has the folder, if another one does. @param {string} home */
export function holderOf(home) {
  const holder = readJson(path.join(home, 'instance.json'))
  const ours = /start\.mjs|phat(\.mjs)?\S* (start|backup|restore|pack-engine)/
  return stillRuns(holder, (command) => command === undefined || ours.test(command)) ? holder : undefined
}

/** The file that is there while a restore is not done. @param {string} home */
export const restoringIn = (home) => path.join(home, 'restoring')

/**
 * Takes the folder for this process alone. A lock whose holder is gone is taken over.
 * @param {string} home @param {string} [task] what for, unless for a start @throws {Refusal} when another instance runs here
 */
export function takeLock(home, task) {
  const file = path.join(home, 'instance.json')
  const kept = openKeptJson(file)
  const mine = { pid: process.pid, birth: birthOf(process.pid), startedAt: new Date().toISOString(), task }
  for (let attempt = 0; ; attempt++) {
    try {
      writeFileSync(file, `${JSON.stringify(mine)}\n`, { flag: 'wx', mode: 0o600 })
      break
    } catch (error) {
      if (codeOf(error) !== 'EEXIST') kept.remove()
      if (codeOf(error) !== 'EEXIST' || attempt === 3) throw unwritable(home, error)
      const holder = holderOf(home)
      if (holder?.task !== undefined)
        throw new Refusal(`A ${holder.task} is at work in ${home} (process ${holder.pid}). Wait until it is done.`)
      if (holder !== undefined) {
        const where = holder.address === undefined ? '' : ` at ${holder.address}`
        throw new Refusal(
          `Phat Bricks already runs here${where} (process ${holder.pid}). Use it, stop it with: kill ${holder.pid}\nor run a second one on data of its own: PHAT_DIR=.phat2 npx phat start --port 3001`,
        )
      }
      kept.remove()
    }
  }
  return {
    /** @param {string} address */
    announce: (address) => kept.write({ ...mine, address }),
    release: kept.remove,
  }
}

/**
 * Ports that parts had before, so that addresses last; another one where somebody took it meanwhile. Within one run a part keeps its port.
 * @param {string} home @returns {(part: string) => Promise<number>}
 */
export function rememberPorts(home) {
  const kept = openKeptJson(path.join(home, 'ports.json'))
  /** @type {Map<string, Promise<number>>} */
  const chosen = new Map()
  // One after the other: two questions for a free port at the same moment may get the same answer.
  let last = Promise.resolve(0)

  async function choose(/** @type {string} */ part) {
    const known = kept.read()[part]
    if (Number.isInteger(known) && (await whyNotFree(known)) === undefined) return known
    // A port that was free for one part may be so for the next one, which asks before the first has opened it.
    const taken = Object.values(kept.read())
    let port = await freePort()
    while (taken.includes(port)) port = await freePort()
    kept.write({ ...kept.read(), [part]: port })
    return port
  }

  return (part) => {
    const port = chosen.get(part) ?? last.then(() => choose(part))
    chosen.set(part, port)
    last = port.catch(() => 0)
    return port
  }
}

/** Writes down where a part was found running, so that commands find it too. @param {string} home @param {string} part @param {number} port */
export function notePort(home, part, port) {
  const kept = openKeptJson(path.join(home, 'ports.json'))
  kept.write({ ...kept.read(), [part]: port })
}

/**
 * Which processes parts run in, written down so that the next start can end those that a killed one left.
 * @param {string} home
 */
export function rememberProcesses(home) {
  const kept = openKeptJson(path.join(home, 'processes.json'))
  return {
    /** @param {string} part @param {number | undefined} pid undefined once it ended @param {string} mark a word of its command line */
    note(part, pid, mark) {
      const { [part]: _, ...others } = kept.read()
      kept.write(pid === undefined ? others : { ...others, [part]: { pid, birth: birthOf(pid), mark } })
    },
    /** Takes parts off the list that have ended, and the list away with the last. @param {string[]} parts */
    forget(parts) {
      const others = Object.entries(kept.read()).filter(([part]) => !parts.includes(part))
      if (others.length === 0) kept.remove()
      else kept.write(Object.fromEntries(others))
    },
    /** Ends what a killed start left; gives the names of those parts. @returns {Promise<string[]>} */
    async endLeftovers() {
      const left = Object.entries(kept.read()).filter(([, noted]) => stillRuns(noted, (command) => command?.includes(noted.mark) ?? false))
      await Promise.all(left.map(([, { pid }]) => stopGroup(pid)))
      kept.remove()
      return left.map(([part]) => part)
    },
  }
}
