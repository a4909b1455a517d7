import { appendFileSync, mkdirSync, rmSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { provideGeneratedSources } from '../generate/untracked.mjs'
import { providePrismaClient } from '../prisma/client.mjs'
import { add, formatCount } from './count.mjs'
import { formatCpuTime, measureCpuTime } from './cpu-time.mjs'
import { formatFailures } from './failures.mjs'
import { printRow, runProgram } from './run-program.mjs'
import { formatSlowest } from './slowest.mjs'

/** @typedef {import('./phases.mjs').Phase} Phase @typedef {import('./phases.mjs').Outcome & import('./phases.mjs').Results} Finished */

const PROGRESS_INTERVAL_MS = 15_000
const SLOWEST_FILES = 10

/** @param {number} seconds */
const formatMinutes = (seconds) => `${Math.floor(seconds / 60)}:${String(Math.floor(seconds % 60)).padStart(2, '0')}`

/**
 * Runs stages in order, the lanes of a stage concurrently, and the phases of a lane in order. A failed phase does not stop the others.
 * Prints the progress meanwhile, then the slowest files, the failures, each phase's time and each stage's CPU time. A runner's output
 * and the times of all its files are kept beside its report.
 * @param {...Phase[][]} stages @returns {Promise<import('./count.mjs').Count>} the total over all phases
 */
export async function runPhases(...stages) {
  const startMs = performance.now()
  // The checks read the generated sources, and cannot generate them themselves.
  const root = path.resolve(import.meta.dirname, '../..')
  providePrismaClient(root)
  provideGeneratedSources(root)
  mkdirSync(path.join(root, 'test-results'), { recursive: true })
  const elapsed = () => (performance.now() - startMs) / 1000
  /** The running phases, each with its last `done/total`. @type {Map<string, string>} */
  const running = new Map()
  /** @type {Finished[]} */
  const finished = []

  /** @param {Phase} phase */
  async function runPhase(phase) {
    const [logFile, timesFile] = ['.log', '.times.txt'].map((ending) => phase.report?.replace(/\.json$/, ending))
    // A runner that crashes must not be judged by the report of an earlier run.
    for (const file of [phase.report, logFile]) if (file !== undefined) rmSync(file, { force: true })
    running.set(phase.name, '')
    const run = phase.run ?? ((onOutput) => runProgram(phase, onOutput))
    const outcome = await run((text) => {
      if (logFile !== undefined) appendFileSync(logFile, text)
      const progress = [...text.matchAll(/\[(\d+\/\d+)\]/g)].at(-1)?.[1]
      if (progress !== undefined) running.set(phase.name, progress)
    })
    running.delete(phase.name)
    const results = phase.read(outcome)
    if (timesFile !== undefined) writeFileSync(timesFile, `${formatSlowest(results.times, results.times.length)}\n`)
    if (results.count.failed > 0) console.log(outcome.output.replaceAll(/^.*(\[\d+\/\d+\]|FILE RESULT).*\n/gm, '').trimEnd())
    printRow(phase.name, formatCount(results.count), outcome.seconds)
    finished.push({ ...outcome, ...results, name: phase.name })
  }

  const timer = setInterval(() => {
    const phases = [...running].map(([name, progress]) => `${name} ${progress}`.trim())
    console.log(`  ${formatMinutes(elapsed())} running: ${phases.join(', ')}`)
  }, PROGRESS_INTERVAL_MS)
  /** @param {Phase[]} lane */
  async function runLane(lane) {
    for (const phase of lane) await runPhase(phase)
  }
  const cpuTimes = []
  for (const lanes of stages) {
    const names = lanes.flat().map(({ name }) => name)
    if (names.length > 0) cpuTimes.push(formatCpuTime(names.join(', '), await measureCpuTime(() => Promise.all(lanes.map(runLane)))))
  }
  clearInterval(timer)

  for (const { name, times } of finished)
    if (times.length > 0) console.log(`\nSlowest files of ${name}:\n${formatSlowest(times, SLOWEST_FILES)}`)
  // Failures are repeated near the end, because some CI systems keep only the end of a log.
  console.log(`\n${formatFailures(finished.flatMap(({ failures }) => failures))}`)
  for (const { name, count, seconds } of finished) printRow(name, formatCount(count), seconds)
  printRow('wall time', formatMinutes(elapsed()), elapsed())
  console.log(cpuTimes.join('\n'))
  return add(finished.map(({ count }) => count))
}

/** Prints the closing line and sets the exit code. @param {import('./count.mjs').Count} total */
export function finish(total) {
  console.log(`\n${formatCount(total)}`)
  process.exitCode = total.failed === 0 ? 0 : 1
}
