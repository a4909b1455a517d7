import { execFileSync } from 'node:child_process'
import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { setTimeout as sleep } from 'node:timers/promises'

// What Linux counts processor time in, on every machine that Node runs on.
const TICK_MS = 10

/**
 * Whether a process with this id runs; one that ended but was not yet collected by its parent does not.
 * @param {number} pid
 */
export function isAlive(pid) {
  try {
    process.kill(pid, 0)
  } catch (error) {
    if (!(error instanceof Error && 'code' in error && error.code === 'EPERM')) return false
  }
  try {
    return !/^\d+ \(.*\) Z/s.test(readFileSync(`/proc/${pid}/stat`, 'utf8'))
  } catch {
    return !existsSync('/proc/self/stat')
  }
}

/**
 * The command line of a running process, where the system tells.
 * @param {number} pid @returns {string | undefined}
 */
export function commandOf(pid) {
  try {
    return readFileSync(`/proc/${pid}/cmdline`, 'utf8').replaceAll('\0', ' ')
  } catch {
    // No /proc here: macOS and Windows.
  }
  try {
    return execFileSync('ps', ['-o', 'command=', '-p', String(pid)], { encoding: 'utf8', stdio: ['ignore', 'pipe', 'ignore'] })
  } catch {
    return undefined
  }
}

/**
 * When a process began, as a text that no other process with its number ever has. `undefined` where the system does not tell.
 * @param {number} pid @returns {string | undefined}
 */
export function birthOf(pid) {
  try {
    const [began] = readStat(String(pid)).slice(19)
    if (began !== undefined) return `${readFileSync('/proc/sys/kernel/random/boot_id', 'utf8').trim()} ${began}`
    // The same words on every day and for every user.
    const env = { ...process.env, LC_ALL: 'C', TZ: 'UTC' }
    const said = execFileSync('ps', ['-o', 'lstart=', '-p', String(pid)], { env, encoding: 'utf8', stdio: ['ignore', 'pipe', 'ignore'] })
    return said.trim() || undefined
  } catch {
    return undefined
  }
}

/** @param {string} clock such as 1-02:03:04 or 3:04.56 */
function toMs(clock) {
  const [days, rest] = clock.includes('-') ? clock.split('-') : ['0', clock]
  return (rest ?? '').split(':').reduce((sum, part) => sum * 60 + Number(part), Number(days) * 24) * 1_000
}

/**
 * Processor time that a process group has used so far, in ms; of members that ended only what the leader collected. `undefined` where the
 * system does not tell.
 * @param {number} pid the group’s leader @returns {number | undefined}
 */
export function busyMs(pid) {
  try {
    let ticks = 0
    for (const id of readdirSync('/proc').filter((name) => /^\d+$/.test(name))) {
      const fields = readStat(id)
      if (Number(fields[2]) === pid) ticks += Number(fields[11]) + Number(fields[12])
      if (Number(id) === pid) ticks += Number(fields[13]) + Number(fields[14])
    }
    return ticks * TICK_MS
  } catch {
    // No /proc here: macOS and Windows.
  }
  try {
    const all = execFileSync('ps', ['-A', '-o', 'pgid=,time='], { encoding: 'utf8', stdio: ['ignore', 'pipe', 'ignore'] })
    const own = all.split('\n').map((line) => line.trim().split(/\s+/))
    return own.reduce((sum, [group, clock]) => (Number(group) === pid ? sum + toMs(clock ?? '0') : sum), 0)
  } catch {
    return undefined
  }
}

/** The fields of /proc/ID/stat after the name; none when it ended meanwhile. @param {string} id */
function readStat(id) {
  try {
    return readFileSync(`/proc/${id}/stat`, 'utf8')
      .replace(/^.*\) /s, '')
      .split(' ')
  } catch {
    return []
  }
}

/**
 * Signals a process and all it started, where it leads a group of its own.
 * @param {number} pid @param {NodeJS.Signals} signal
 */
export function signalGroup(pid, signal) {
  for (const target of process.platform === 'win32' ? [pid] : [-pid, pid]) {
    try {
      process.kill(target, signal)
      return
    } catch {
      // No such group, or it ended already.
    }
  }
}

/**
 * Asks a process group to end, and ends it by force when it has not after `graceMs`.
 * @param {number} pid @param {number} [graceMs]
 */
export async function stopGroup(pid, graceMs = 5_000) {
  signalGroup(pid, 'SIGTERM')
  for (const start = Date.now(); Date.now() - start < graceMs; await sleep(20)) if (!isAlive(pid)) break
  // Also when the leader is gone: what it started may not be.
  signalGroup(pid, 'SIGKILL')
  for (const start = Date.now(); isAlive(pid) && Date.now() - start < 2_000; ) await sleep(20)
}

/**
 * Signals processes with all they started, and blocks until they are gone: for an `exit` listener, which cannot wait otherwise.
 * @param {readonly (readonly [pid: number, signal: NodeJS.Signals])[]} signals
 */
export function endNow(signals) {
  for (const [pid, signal] of signals) signalGroup(pid, signal)
  const left = () => signals.filter(([pid]) => isAlive(pid))
  const never = new Int32Array(new SharedArrayBuffer(4))
  // Postgres ends its own processes by force after five seconds. Without /proc an ended child looks alive until this process is gone.
  const withinMs = existsSync('/proc/self/stat') ? 7_000 : 1_000
  for (const start = Date.now(); left().length > 0 && Date.now() - start < withinMs; ) Atomics.wait(never, 0, 0, 10)
  for (const [pid] of left()) signalGroup(pid, 'SIGKILL')
}
