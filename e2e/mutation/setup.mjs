// Vitest runs this before every test file, after Stryker's own setup.
import fc from 'fast-check'
import { inject } from 'vitest'

// The process is reused, so the previous mutant and its iteration count would still apply while this file is imported.
const stryker = globalThis[inject('globalNamespace')]
if (inject('mutantActivation') !== 'static') stryker.activeMutant = undefined
stryker.hitCount = 0

const MAX_BLOCKING_CPU_MS = 6_000
const READS_PER_CHECK = 1_000
const cpuMs = () => process.cpuUsage().user / 1_000

/**
 * Stryker ends a loop once the mutant has run 100 times as often as usual. In a committee draw that takes minutes, or never happens because
 * the mutant is outside the loop. All instrumented code reads `activeMutant`, so a getter can end any loop that never yields. Its limit is
 * in CPU time, which does not depend on the machine's load. Correct code that exceeds it fails Stryker's initial run.
 */
function limitBlockingCode() {
  let { activeMutant } = stryker
  let reads = 0
  let startMs = 0
  let isEndless = false
  Object.defineProperty(stryker, 'activeMutant', {
    get() {
      if (++reads === 1) {
        startMs = cpuMs()
        Promise.resolve().then(() => {
          reads = 0
        })
      } else if (reads % READS_PER_CHECK === 0) isEndless ||= cpuMs() - startMs > MAX_BLOCKING_CPU_MS
      if (isEndless) throw new Error(`The code ran for ${MAX_BLOCKING_CPU_MS} ms of CPU time without yielding.`)
      return activeMutant
    },
    set(id) {
      activeMutant = id
      isEndless = false
    },
  })
}
if (!Object.getOwnPropertyDescriptor(stryker, 'activeMutant')?.get) limitBlockingCode()

// Shrinking a counterexample takes time, and nobody reads it.
fc.configureGlobal({ ...fc.readConfigureGlobal(), endOnFailure: true })
