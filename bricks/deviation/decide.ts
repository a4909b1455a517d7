import {
  absolute,
  compareDecimals,
  divide,
  type Exact,
  formatDuration,
  multiply,
  type QuietRange,
  readDecimal,
  type SettledValue,
  subtract,
  writeDecimal,
} from '../kit'
import { shortenDecimal } from '../kit/numbers/shorten-decimal'
import { isHeartbeatDue, landingMs, type RunTiming } from './heartbeat'

/** Whether a value passes. The reason is formatted on demand, because that takes longer than the decision. */
export interface Verdict {
  due: boolean
  /** `name` is the input’s display name, which the reason starts with. */
  reason(name?: string): string
}

/** A value to compare the input with, and the time from which its heartbeat counts. */
export interface Baseline {
  amount: string
  updatedAtMs: number
  /** True if `amount` passed but the feed was not written, because the write failed or a later brick held it back. */
  isUnwritten?: boolean
}

interface Thresholds {
  /** A decimal. */
  percent: string
  heartbeatMs: number
  strict?: boolean | undefined
}

/** Passes when any of the last values is missing, too far off or too old; `updatedAtMs` 0 means a feed that was never written. */
export function decide(amount: string, timing: RunTiming, last: readonly Baseline[], thresholds: Thresholds): Verdict {
  if (last.some(isUnwrittenFeed)) return FIRST_WRITE
  let first: Verdict | undefined
  for (const baseline of last) {
    const verdict = new Comparison(amount, timing, baseline, thresholds)
    if (verdict.due) return verdict
    first ??= verdict
  }
  return first ?? FIRST_WRITE
}

const isUnwrittenFeed = ({ updatedAtMs }: Baseline): boolean => updatedAtMs === 0
const FIRST_WRITE: Verdict = { due: true, reason: () => 'first write' }

/** Exceeds the rounding error of a double, relative to the value. */
const FLOAT_MARGIN = 1e-12
/** A block’s time, by which a heartbeat may count, is rounded down to a second. */
const CLOCK_MARGIN_MS = 1_000

/** Returns the range of values and times in which {@link decide} is certain not to pass. */
export function quietRange(last: readonly SettledValue[], { percent, heartbeatMs }: Thresholds): QuietRange | undefined {
  const range = { above: Number.NEGATIVE_INFINITY, below: Number.POSITIVE_INFINITY, untilMs: Number.POSITIVE_INFINITY }
  for (const { amount, updatedAtMs, otherValue } of last) {
    if (otherValue || updatedAtMs === 0) return undefined
    const value = Number(amount)
    const width = Math.abs(value) * (Number(percent) / 100 - FLOAT_MARGIN)
    range.above = Math.max(range.above, value - width)
    range.below = Math.min(range.below, value + width)
    range.untilMs = Math.min(range.untilMs, updatedAtMs + heartbeatMs - landingMs(heartbeatMs) - CLOCK_MARGIN_MS)
  }
  return last.length > 0 ? range : undefined
}

const HUNDRED: Exact = { coefficient: 100n, scale: 0 }

/** The verdict against one baseline. */
class Comparison implements Verdict {
  readonly due: boolean
  private readonly base: Exact
  /** The change times 100. It is compared with percent · base, so that nothing is divided. */
  private readonly scaled: Exact
  private readonly moved: boolean
  private readonly untilHeartbeatMs: number

  constructor(
    amount: string,
    private readonly timing: RunTiming,
    private readonly last: Baseline,
    private readonly thresholds: Thresholds,
  ) {
    const before = readDecimal(last.amount)
    this.base = absolute(before)
    this.scaled = multiply(absolute(subtract(readDecimal(amount), before)), HUNDRED)
    const order = compareDecimals(this.scaled, multiply(readDecimal(thresholds.percent), this.base))
    this.moved = this.scaled.coefficient !== 0n && (thresholds.strict ? order > 0 : order >= 0)
    this.untilHeartbeatMs = last.updatedAtMs + thresholds.heartbeatMs - timing.nowMs
    this.due = this.moved || last.isUnwritten === true || isHeartbeatDue(last.updatedAtMs, thresholds.heartbeatMs, timing)
  }

  reason(name?: string): string {
    const { base, scaled, untilHeartbeatMs } = this
    const { percent, heartbeatMs } = this.thresholds
    const figure = base.coefficient === 0n ? 'away from 0' : `${formatMove(scaled, base, percent)}\u00a0%`
    const subject = name === undefined ? '' : `${name} `
    if (this.moved) return `${subject}moved ${figure}${base.coefficient === 0n ? '' : ` (threshold ${percent}\u00a0%)`}`
    if (this.last.isUnwritten) return 'the last value that passed was not written to the feed'
    const movementText = scaled.coefficient === 0n ? `${subject}did not move` : `${subject}moved ${figure} (threshold ${percent}\u00a0%)`
    return this.due
      ? `${movementText}. The ${formatDuration(heartbeatMs)} heartbeat is due`
      : `${movementText}. Next heartbeat ${this.timing.nextRunMs === undefined ? 'in' : 'within'} ${formatRoundedDuration(untilHeartbeatMs)}`
  }
}

/** Writes a move in percent with two decimals, or with as many as it takes to tell it from zero and from the threshold. */
function formatMove(scaled: Exact, base: Exact, threshold: string): string {
  // More decimals would make a huge move overflow, and so change the brick’s result.
  const coarse = writeDecimal(divide(scaled, base, 4))
  return shortenDecimal(coarse.length > 20 ? coarse : writeDecimal(divide(scaled, base, 18)), threshold, 2)
}

/** Whole minutes above one minute, rounded up; whole seconds below. */
const formatRoundedDuration = (ms: number): string =>
  ms > 60_000 ? formatDuration(Math.ceil(ms / 60_000) * 60_000) : formatDuration(Math.ceil(ms / 1000) * 1000)
