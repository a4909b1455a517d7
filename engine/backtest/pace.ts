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

/**
 * Estimates a step’s pace from its writes. Without a heartbeat, time in a gap is left out. Behind a heartbeat, a gap only delays a write
 * that became due in it, so leaving it out would count that write for too little time, and overestimate the cost.
 */
export function paceOf(writes: readonly PastRun[], timeline: Timeline, heartbeatMs: number | undefined): Pace {
  const { lengthsMs, overdue } = silencesOf(writes, timeline, heartbeatMs !== undefined)
  let [completeMs, complete] = [0, 0]
  for (let at = 1; at < writes.length; at++) {
    if (overdue.has(at)) continue
    completeMs += lengthsMs[at] ?? 0
    complete++
  }
  const usualMs = complete === 0 ? (heartbeatMs ?? 0) : completeMs / complete
  // A delayed write was due at the heartbeat, or after the usual wait from the first missed run, whichever comes first.
  for (const [at, gapMs] of overdue) {
    const ms = lengthsMs[at] ?? 0
    lengthsMs[at] = ms + Math.max(0, Math.min(gapMs, complete === 0 ? gapMs : usualMs - timeline.runMs, (heartbeatMs ?? 0) - ms))
  }
  let [totalMs, longestMs] = [0, 0]
  for (const ms of lengthsMs) {
    totalMs += ms
    if (ms > longestMs) longestMs = ms
  }
  // Behind a heartbeat, the last write only counts for the share of its usual silence that the history covers.
  const lastShare = heartbeatMs === undefined ? 1 : Math.min(1, (lengthsMs.at(-1) ?? 0) / usualMs)
  const count = writes.length === 0 ? 0 : writes.length - 1 + lastShare
  return { perMonth: Math.ceil(Number(((count * MONTH_MS) / totalMs).toPrecision(12))), longestSilenceMs: Math.round(longestMs) }
}

/**
 * Returns the time before, between and after the writes. `overdue` maps each silence that ends with a gap to that gap’s length, which is not
 * included. Without the gap, the silence would have ended somewhere within it.
 */
function silencesOf(writes: readonly PastRun[], { period, unknown }: Timeline, hasHeartbeat: boolean) {
  const lengthsMs = new Float64Array(writes.length + 1)
  const overdue = new Map<number, number>()
  let [sinceMs, at] = [period.fromMs, 0]
  for (let write = 0; write <= writes.length; write++) {
    const untilMs = writes[write]?.timeMs ?? period.toMs
    let ms = untilMs - sinceMs
    for (let span = unknown[at]; span && span.toMs <= untilMs; span = unknown[++at]) {
      const isBehindHeartbeat = hasHeartbeat && write > 0
      if (isBehindHeartbeat && span.toMs < untilMs) continue
      ms -= span.toMs - span.fromMs
      if (isBehindHeartbeat) overdue.set(write, span.toMs - span.fromMs)
    }
    lengthsMs[write] = ms
    sinceMs = untilMs
  }
  return { lengthsMs, overdue }
}
