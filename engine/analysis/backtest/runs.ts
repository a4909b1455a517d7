import { Fault, type FaultData, formatCount, type Value } from '../../../bricks/kit'
import { type Coverage, type Span, tooLarge } from './coverage'
import type { History } from './history/history'
import type { Subject } from './subject'

/** The max number of due times in one backtest. A run every minute for a year has 527,040. */
export const MAX_BACKTEST_RUNS = 600_000

/** One run that the trigger would have started. */
export interface PastRun {
  timeMs: number
  /** The history’s row that is current then. */
  row: number
  input: Value
}

/** The runs of a period. */
export interface PastRuns {
  runs: PastRun[]
  /** Every time at which the trigger is due. Undefined if it has no schedule, and checks each row. */
  duesMs: number[] | undefined
  /** The number of due times that have a value, and of those that fall into a gap. */
  checked: number
  missed: number
  /** From each missed due time to the next one that has a value. What a feed held then is unknown. */
  unknown: Span[]
  /** Readings that the trigger rejected. */
  rejected: { count: number; timeMs: number; fault: FaultData } | undefined
}

/** Lists the runs that the trigger would have started. No run starts in a gap. @throws {Fault} `backtest_too_large`, `backtest_no_data`. */
export function pastRuns({ trigger, skipsClosedHours }: Subject, history: History, coverage: Coverage): PastRuns {
  const { timesMs, values } = history
  const check = trigger.brick.trigger?.backtest?.check
  const duesMs = trigger.next(0) === null ? undefined : dueTimes(trigger, coverage)
  const found: PastRuns = {
    runs: [],
    duesMs,
    checked: 0,
    missed: 0,
    unknown: duesMs ? [] : coverage.gaps,
    rejected: undefined,
  }
  let row = -1
  let state: Value = null
  let openSpan: Span | undefined

  for (const timeMs of duesMs ?? timesMs) {
    while ((timesMs[row + 1] ?? Number.POSITIVE_INFINITY) <= timeMs) row++
    const amount = values[row]
    if (amount === undefined || timeMs >= (coverage.untilMs[row] ?? 0)) {
      found.missed++
      if (!openSpan) {
        openSpan = { fromMs: timeMs, toMs: coverage.toMs }
        found.unknown.push(openSpan)
      }
      continue
    }
    if (openSpan) openSpan.toMs = timeMs
    openSpan = undefined
    found.checked++
    try {
      const checked: { input?: Value; state: Value } = check
        ? check({ config: trigger.step.config, amount, state, nowMs: timeMs })
        : { input: trigger.input(timeMs), state }
      state = checked.state
      if (checked.input !== undefined) found.runs.push({ timeMs, row, input: checked.input })
    } catch (error) {
      found.rejected ??= { count: 0, timeMs, fault: Fault.from(error).toJSON() }
      found.rejected.count++
    }
  }
  if (found.checked === 0)
    throw new Fault(
      'backtest_no_data',
      `The history has no value at any time at which the trigger is due${skipsClosedHours ? ' and the sources are open' : ''}.`,
      {
        remedy: 'Choose a longer period or another source.',
      },
    )
  return found
}

function dueTimes({ next }: Subject['trigger'], period: Span): number[] {
  const tooManyRunsFault = tooLarge(
    `The trigger is due more than ${formatCount(MAX_BACKTEST_RUNS)} times in this period, which is the limit.`,
  )
  if (isDenseThroughout(next, period)) throw tooManyRunsFault
  const times: number[] = []
  for (let dueMs = next(period.fromMs - 1); dueMs !== null && dueMs < period.toMs; dueMs = next(dueMs))
    if (times.push(dueMs) > MAX_BACKTEST_RUNS) throw tooManyRunsFault
  return times
}

const PROBES = 32
const PROBE_DUE_TIMES = 20
/** Multiples of the golden ratio fall evenly on every hour and weekday. */
const GOLDEN_RATIO = (1 + Math.sqrt(5)) / 2

/**
 * Whether the schedule is too frequent for `MAX_BACKTEST_RUNS` at every sampled time in the period. Counting up to the limit would take
 * seconds.
 */
function isDenseThroughout(next: Subject['trigger']['next'], { fromMs, toMs }: Span): boolean {
  const windowMs = ((PROBE_DUE_TIMES - 1) * (toMs - fromMs)) / MAX_BACKTEST_RUNS
  return Array.from({ length: PROBES }, (_, probe) => fromMs + Math.floor(((probe * GOLDEN_RATIO) % 1) * (toMs - fromMs))).every(
    (startMs) => {
      let dueMs: number | null = startMs
      for (let count = 0; count < PROBE_DUE_TIMES && dueMs !== null; count++) dueMs = next(dueMs)
      return dueMs !== null && dueMs - startMs < windowMs
    },
  )
}
