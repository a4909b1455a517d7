import { setTimeout as sleep } from 'node:timers/promises'
import { Fault } from '../../../bricks/kit'
import type { RetentionRule } from '../../world'
import type { RuntimeWorld } from '../world'

/** Some hundred rows: whoever waits for one of them hardly notices. */
const runsAStep = 20
const wordsAStep = 300
const signaturesAStep = 300
/** Nobody asks a worker again about a run that ended so long ago. */
const wordsMs = 86_400_000
/** Workers sign for no set that is older than its reports are valid, which is a day at most. */
const signaturesMs = 2 * 86_400_000
/** The operator looks back on a month at most. */
const usageMs = 31 * 86_400_000
const lookMs = 60_000
const minRestMs = 50
const steadyMs = 3_600_000
/** A clock that is set right now and then moves by less. */
const jumpMs = 60_000

/** True for a rule that lets no run go. */
export const keepsAll = ({ days, runs }: RetentionRule): boolean => days === null && runs === null

/**
 * Clears the details of runs that are let go, and what workers keep twice, in small steps, until stopped. `retention` stands in for the
 * operator’s rule.
 */
export function keepClearing(
  { store, clock, log, retention }: Pick<RuntimeWorld, 'store' | 'clock' | 'log' | 'retention'>,
  { everyMs = lookMs, trustMs = steadyMs } = {},
): { stop(): Promise<void> } {
  const stopping = new AbortController()
  const isSteady = watchClock(clock, trustMs)
  /** One step, and how long to rest after it. */
  async function step(): Promise<number> {
    if (!isSteady()) return everyMs
    const rule = retention ?? (await store.retention())
    const nowMs = clock.nowMs()
    const beganMs = performance.now()
    const words = await store.forgetFirstWords(nowMs - wordsMs, wordsAStep)
    const signatures = await store.forgetSignatures(nowMs - signaturesMs, signaturesAStep)
    const cleared = keepsAll(rule) ? 0 : await store.clearRuns(rule, nowMs, runsAStep)
    if (cleared < runsAStep) await store.forgetUsage(nowMs - usageMs)
    // A busy database is left alone for longer.
    return words + signatures + cleared === 0 ? everyMs : Math.max(minRestMs, 3 * (performance.now() - beganMs))
  }
  const run = async () => {
    let restMs = everyMs
    while (!stopping.signal.aborted) {
      await sleep(restMs, undefined, { signal: stopping.signal }).catch(() => {})
      if (stopping.signal.aborted) return
      restMs = await step().catch((error: unknown) => {
        log(`Clearing old runs: ${Fault.from(error).message}`)
        return everyMs
      })
    }
  }
  const done = run()
  return {
    stop() {
      stopping.abort()
      return done
    },
  }
}

/** Whether a clock has gone evenly for long enough: by one that is days ahead for a while, what is cleared would be lost for good. */
function watchClock({ nowMs }: RuntimeWorld['clock'], trustMs: number): () => boolean {
  let aheadMs = nowMs() - performance.now()
  let sinceMs = performance.now()
  return () => {
    const now = nowMs() - performance.now()
    if (Math.abs(now - aheadMs) > jumpMs) sinceMs = performance.now()
    aheadMs = now
    return performance.now() - sinceMs >= trustMs
  }
}
