import {
  absolute,
  amountOf,
  compareDecimals,
  Fault,
  formatDuration,
  type GateContext,
  type HeldValue,
  multiply,
  type QuietRange,
  readDecimal,
  subtract,
  type Value,
} from '../kit'
import { isReleased } from '../kit/numbers/released-range'
import { parseDate } from '../kit/standards/time-zones/parse-date'
import { eventTimeMs } from '../kit/time/event-time'
import type { Config } from './config'
import { crossedEnd, describeRange, expectedRange, isPositive } from './expected-range'
import { readState, type State, startingState } from './state'

const HUNDRED = readDecimal('100')

/** Whether `amount` differs from `base` by at most `percent` of `base`. Nothing is divided, so only 0 is near 0. */
function isNear(amount: string, base: string, percent: string): boolean {
  const change = absolute(subtract(readDecimal(amount), readDecimal(base)))
  return compareDecimals(multiply(change, HUNDRED), multiply(readDecimal(percent), absolute(readDecimal(base)))) <= 0
}

/** Whether two held values count as one level. Without a max jump, they may differ by 10 %. */
const isSameLevel = (amount: string, level: string, { percent }: Config): boolean => isNear(amount, level, percent || '10')

/** An acceptance names its hold by the time at which that began, so it cannot let a later jump through. */
const isAccepted = (config: Config, amount: string, sinceMs: number): boolean =>
  config.acceptedValue !== undefined &&
  parseDate(config.acceptedHold ?? '') === sinceMs &&
  isSameLevel(amount, config.acceptedValue, config)

interface Run {
  amount: string
  /** The run’s time, which identifies a hold that it begins. */
  nowMs: number
  /** The time by which a hold’s length is measured. */
  eventMs: number
  /** Whether the owner has released a range that includes the amount. */
  isInRange: boolean
}

/** Returns a run’s new state. It never changes the reference, because it cannot know whether the value will be written. */
function decide(config: Config, state: State, { amount, nowMs, eventMs, isInRange }: Run): { next: State; reason?: string } {
  const { percent, releaseAfterMs } = config
  const { reference } = state
  const { range, ...moved } = expectedRange(config, state)
  const passed = { ...(reference && { reference }), last: { amount, isHeld: false }, ...moved }
  const surprise =
    reference && percent !== '' && !isNear(amount, reference.amount, percent)
      ? `more than ${percent}\u00a0% from the last written value, ${reference.amount}`
      : range && crossedEnd(amount, range) && `outside the expected range of ${describeRange(range)}`
  if (!surprise)
    return reference || range
      ? { next: passed }
      : { next: passed, reason: 'no value has been written yet, so the jump limit does not apply' }

  const sinceMs = state.jump?.sinceMs ?? nowMs
  const level = state.jump && isSameLevel(amount, state.jump.level.amount, config) ? state.jump.level : { amount, timeMs: eventMs }
  const released = { ...passed, jump: { sinceMs, level } }
  const jump = reference ? `jump from ${reference.amount} to ${amount}` : `first value of ${amount}`
  if (isInRange) return { next: released, reason: `the owner released the ${jump}` }
  if (isAccepted(config, amount, sinceMs)) return { next: released, reason: `the owner accepted the ${jump}` }
  if (releaseAfterMs !== undefined && eventMs - level.timeMs >= releaseAfterMs)
    return { next: released, reason: `the ${jump} has lasted ${formatDuration(releaseAfterMs)}, and is released` }
  return {
    next: { ...released, last: { amount, isHeld: true } },
    reason: `Held: ${amount} is ${surprise}`,
  }
}

/** Refuses a price of 0 or less. If it were only held, a release could write it. @throws {Fault} `out_of_bounds`. */
export function assertValid({ expectedMin }: Config, value: Value): void {
  const amount = amountOf(value)
  if (amount !== undefined && isPositive(expectedMin) && !isPositive(amount))
    throw new Fault('out_of_bounds', `${amount} is not above zero, so it cannot be written or released.`, {
      remedy: 'Check its source. If the number can be zero or negative, set Expected min in Jump limit to 0 or less.',
    })
}

/** Decides whether the input is held, and stores the new state. */
export function holds(context: GateContext<Config>): boolean {
  const { config, inputs, nowMs, state, settled, remember, explain } = context
  const amount = amountOf(inputs.value)
  if (amount === undefined)
    throw new Fault('input_missing', 'No number arrived at Jump limit.', { remedy: 'Wire a decimal or a price to it.' })
  assertValid(config, amount)
  const { next, reason } = decide(config, startingState(state, settled), {
    amount,
    nowMs,
    eventMs: eventTimeMs(context),
    isInRange: isReleased(amount, context.released),
  })
  remember(next)
  if (reason !== undefined) explain?.(reason)
  return next.last?.isHeld === true
}

/** Exceeds the rounding error of a double, relative to the value. */
const FLOAT_MARGIN = 1e-12

/** Returns the values that certainly pass. During a jump there is no such range, because they would end it. */
export function quietRange(config: Config, stored: Value): QuietRange | undefined {
  const { percent } = config
  const state = readState(stored)
  const { reference, jump } = state
  if (!reference || jump) return undefined
  const value = Number(reference.amount)
  const width = percent === '' ? Infinity : Math.abs(value) * ((Number(percent) / 100) * (1 - FLOAT_MARGIN) - FLOAT_MARGIN)
  const { min, max } = expectedRange(config, state).range ?? {}
  return {
    above: Math.max(value - width, Number(min || -Infinity)),
    below: Math.min(value + width, Number(max || Infinity)),
    untilMs: Number.POSITIVE_INFINITY,
  }
}

/** Describes the value that the newest run held, if it held one. */
export function heldValue(config: Config, stored: unknown): HeldValue | undefined {
  const state = readState(stored)
  const { last, jump } = state
  if (!jump || !last?.isHeld) return undefined
  const { range } = expectedRange(config, state)
  const limit = range && crossedEnd(last.amount, range)
  const reference = state.reference?.amount ?? limit
  if (reference === undefined) return undefined
  return {
    value: last.amount,
    reference,
    ...(!state.reference && { isFirst: true }),
    ...(limit && { expected: range }),
    sinceMs: jump.sinceMs,
    releaseMs: config.releaseAfterMs === undefined ? null : jump.level.timeMs + config.releaseAfterMs,
    acceptance: { acceptedValue: last.amount, acceptedHold: new Date(jump.sinceMs).toISOString() },
    isAccepted: isAccepted(config, last.amount, jump.sinceMs),
  }
}
