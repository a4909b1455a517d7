const LOOK_MS = 2_000
const TELL_MS = 60_000
const TIMEOUT_MS = 60_000

// Being asked every half second whether it is ready costs a process less than this in a minute.
const WORK_MS = 1_000

/**
 * Tells a slow process from a stuck one: the slow one uses processor time or writes to its log, however little it is given.
 * @param {() => { lines: number, busyMs: number | undefined }} done what it has done so far
 * @param {{ say?: (how: string) => void, timeoutMs?: number | undefined, now?: () => number }} [options]
 */
export function watchProgress(done, { say, timeoutMs = TIMEOUT_MS, now = () => performance.now() } = {}) {
  let seen = done()
  let lookedMs = now()
  let waitedMs = 0
  let idleMs = 0
  let toldMs = 0
  return {
    /** To be called again and again. @returns {string | undefined} for how long it did nothing, once that is too long */
    look() {
      const passedMs = now() - lookedMs
      if (passedMs < Math.min(LOOK_MS, timeoutMs / 4)) return undefined
      lookedMs += passedMs
      // A machine that slept, or that kept us waiting too, says nothing about the process.
      const countedMs = Math.min(passedMs, 2 * LOOK_MS)
      waitedMs += countedMs
      idleMs += countedMs
      const current = done()
      const worked = (current.busyMs ?? 0) - (seen.busyMs ?? 0)
      if (current.lines !== seen.lines || worked >= Math.min(WORK_MS, timeoutMs / 60)) {
        seen = current
        idleMs = 0
      }
      if (waitedMs - toldMs >= TELL_MS) {
        toldMs = waitedMs
        const busy = current.busyMs === undefined ? '' : `, ${Math.round(current.busyMs / 1000)} s of processor time so far`
        say?.(`still at work after ${Math.round(waitedMs / 1000)} s${busy}`)
      }
      return idleMs >= timeoutMs ? `it did nothing for ${Math.round(idleMs / 1000)} s` : undefined
    },
  }
}
