import type { Span } from './coverage'
import { DAY_MS } from './history/period'
import type { PastRun } from './runs'

const MONTH_MS = 30 * DAY_MS

/** The time over which writes are counted. */
export interface Timeline {
  period: Span
  /** The stretches in which runs were missed. No write falls into one, but one may happen at its end. */
  unknown: readonly Span[]
  /** The mean time between two due times. */
  runMs: number
}

/** How often a step would write if the history had no gaps. */
export interface Pace {
  perMonth: number
  longestSilenceMs: number
}

/** The time before, between or after writes. `overdueMs` is the length of a gap at its end, within which it would really have ended. */
interface Silence {
  ms: number
  overdueMs: number
}

/**
 * Estimates a step’s pace from its writes. Without a heartbeat, time in a gap is left out. Behind a heartbeat, a gap only delays a write
 * that became due in it, so leaving it out would count that write for too little time, and overestimate the cost.
 */
export function paceOf(writes: readonly PastRun[], timeline: Timeline, heartbeatMs: number | undefined): Pace {
  const silences = silencesOf(writes, timeline, heartbeatMs !== undefined)
  const complete = silences.slice(1, -1).filter(({ overdueMs }) => overdueMs === 0)
  const usualMs = complete.length === 0 ? (heartbeatMs ?? 0) : complete.reduce((sum, { ms }) => sum + ms, 0) / complete.length
  // A delayed write was due at the heartbeat, or after the usual wait from the first missed run, whichever comes first.
  const lengths = silences.map(({ ms, overdueMs }) => {
    const waitMs = complete.length === 0 ? overdueMs : usualMs - timeline.runMs
    return ms + Math.max(0, Math.min(overdueMs, waitMs, (heartbeatMs ?? 0) - ms))
  })
  const totalMs = lengths.reduce((sum, ms) => sum + ms, 0)
  // Behind a heartbeat, the last write only counts for the share of its usual silence that the history covers.
  const lastShare = heartbeatMs === undefined ? 1 : Math.min(1, (lengths.at(-1) ?? 0) / usualMs)
  const count = writes.length === 0 ? 0 : writes.length - 1 + lastShare
  return {
    perMonth: Math.ceil(Number(((count * MONTH_MS) / totalMs).toPrecision(12))),
    longestSilenceMs: Math.round(lengths.reduce((max, ms) => Math.max(max, ms), 0)),
  }
}

function silencesOf(writes: readonly PastRun[], { period, unknown }: Timeline, hasHeartbeat: boolean): Silence[] {
  const silences: Silence[] = []
  let [sinceMs, at] = [period.fromMs, 0]
  for (let write = 0; write <= writes.length; write++) {
    const untilMs = writes[write]?.timeMs ?? period.toMs
    const silence = { ms: untilMs - sinceMs, overdueMs: 0 }
    for (let span = unknown[at]; span && span.toMs <= untilMs; span = unknown[++at]) {
      const isBehindHeartbeat = hasHeartbeat && write > 0
      if (isBehindHeartbeat && span.toMs < untilMs) continue
      silence.ms -= span.toMs - span.fromMs
      if (isBehindHeartbeat) silence.overdueMs = span.toMs - span.fromMs
    }
    silences.push(silence)
    sinceMs = untilMs
  }
  return silences
}
