// Memory and CPU time of a running installation, read from /proc. Linux only.
import { readdirSync, readFileSync } from 'node:fs'

type Part = 'engine' | 'web' | 'postgres' | 'chain' | 'other'
/** `other` is mostly the supervisor, which also proxies the local chain’s RPC. */
export type Usage = Record<Part | 'total', number>

/** Linux reports CPU time in clock ticks (USER_HZ). */
const TICK_MS = 10

const COMMANDS: readonly (readonly [Part, RegExp])[] = [
  ['engine', /\bphat(\.m?js)? engine\b/],
  ['web', /^next-server/],
  ['postgres', /^(\S*\/)?postgres\b/],
  ['chain', /^(\S*\/)?anvil\b/],
]

/** The text is empty if the process has exited. */
function readProc(pid: number, file: string): string {
  try {
    return readFileSync(`/proc/${pid}/${file}`, 'utf8')
  } catch {
    return ''
  }
}

/** The fields of /proc/PID/stat that follow the process name. */
const readStat = (pid: number) =>
  readProc(pid, 'stat')
    .replace(/^.*\) /s, '')
    .split(' ')

/** Sums a measure over a process and its descendants. A process with an unknown command belongs to its parent’s part. */
function sumByPart(root: number, measure: (pid: number) => number): Usage {
  if (readProc(root, 'stat') === '') throw new Error(`Cannot read /proc/${root}. The process has exited, or this system is not Linux.`)
  const all = readdirSync('/proc').map(Number).filter(Number.isInteger)
  const parents = new Map(all.map((pid) => [pid, Number(readStat(pid)[1])]))
  const usage = { engine: 0, web: 0, postgres: 0, chain: 0, other: 0, total: 0 }
  function visit(pid: number, parentPart: Part) {
    const command = readProc(pid, 'cmdline').replaceAll('\0', ' ')
    const part = COMMANDS.find(([, pattern]) => pattern.test(command))?.[0] ?? parentPart
    const value = measure(pid)
    usage[part] += value
    usage.total += value
    for (const child of all) if (parents.get(child) === pid) visit(child, part)
  }
  visit(root, 'other')
  return usage
}

/** The proportional set size (PSS) of a process and its descendants, in MB. */
export const memoryOf = (pid: number): Usage =>
  sumByPart(pid, (id) => Number(/^Pss:\s+(\d+)/m.exec(readProc(id, 'smaps_rollup'))?.[1] ?? 0) / 1_000)

/**
 * The CPU time that a process and its descendants have used since they started, in milliseconds. A process that has exited, such as a
 * Postgres backend, counts towards its parent’s part.
 */
export const cpuOf = (pid: number): Usage =>
  sumByPart(pid, (id) =>
    // utime, stime, cutime and cstime
    readStat(id)
      .slice(11, 15)
      .reduce((sum, ticks) => sum + Number(ticks) * TICK_MS, 0),
  )
