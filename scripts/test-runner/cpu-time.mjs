import { existsSync, readFileSync } from 'node:fs'
import os from 'node:os'

/**
 * CPU seconds in user and kernel mode. `children` covers every descendant whose parent has waited for its end, and is known only on Linux.
 * `machine` also covers those that outlived their parent, and any unrelated program.
 * @typedef {{ children: number, machine: number }} CpuTime
 */

const STAT_FILE = '/proc/self/stat'
const TICKS_PER_SECOND = 100

/** @returns {CpuTime} */
function readCpuTime() {
  // The fields after the program’s name start with the third. `cutime` and `cstime` are the 16th and the 17th.
  const fields = existsSync(STAT_FILE)
    ? readFileSync(STAT_FILE, 'utf8')
        .replace(/^.*\) /s, '')
        .split(' ')
    : []
  return {
    children: (Number(fields[13]) + Number(fields[14])) / TICKS_PER_SECOND,
    machine: os.cpus().reduce((sum, { times }) => sum + times.user + times.nice + times.sys + times.irq, 0) / 1000,
  }
}

/** @param {() => Promise<unknown>} work @returns {Promise<CpuTime>} what was used while it ran */
export async function measureCpuTime(work) {
  const before = readCpuTime()
  await work()
  const after = readCpuTime()
  return { children: after.children - before.children, machine: after.machine - before.machine }
}

/** Formats the line of a stage. `.ci/run` adds these lines up. @param {string} stage @param {CpuTime} time */
export function formatCpuTime(stage, { children, machine }) {
  const own = Number.isNaN(children) ? '?' : children.toFixed(1)
  return `CPU time: ${own} s (whole machine: ${machine.toFixed(1)} s) for ${stage}`
}
