import { amountOf, compareDecimals, Fault, type GateContext, readDecimal } from '../kit'
import { eventTimeMs } from '../kit/time/event-time'
import { compareLikeWithLike, holdsOtherValue, memorySchema } from './baselines'
import { decide } from './decide'

export const DIRECTIONS = { either: { verb: 'moved', sign: 0 }, up: { verb: 'rose', sign: 1 }, down: { verb: 'fell', sign: -1 } }

interface Config {
  percent: string
  heartbeatMs: number
  direction?: keyof typeof DIRECTIONS | undefined
  strict?: boolean | undefined
  quietStart?: boolean | undefined
}

/** Decides whether the input passes, and stores the new baseline. */
export function passes(context: GateContext<Config>): boolean {
  const { config, inputs, nowMs, state, remember, settled, explain } = context
  // This is the clock of the heartbeat where there is no feed. A feed’s age is measured by the run’s time.
  const timeMs = eventTimeMs(context)
  const amount = amountOf(inputs.value)
  if (amount === undefined)
    throw new Fault('input_missing', 'No number arrived at Deviation.', { remedy: 'Wire a decimal or a price to it.' })
  const { sign } = DIRECTIONS[config.direction ?? 'either']
  const readsFeeds = sign === 0 && settled !== null && settled.length > 0
  // Feeds that hold the input’s own quantity are the only baseline, so the state need not be parsed.
  const needsState = !readsFeeds || config.quietStart || settled.some(holdsOtherValue)
  let last = needsState ? memorySchema.safeParse(state).data : undefined
  const isNewBase = last ? sign * compareDecimals(readDecimal(amount), readDecimal(last.amount)) < 0 : config.quietStart
  if (isNewBase) {
    last = { amount, timeMs: last?.timeMs ?? timeMs }
    remember(last)
    explain?.(`the baseline is now ${amount}`)
  }
  const feeds = readsFeeds ? compareLikeWithLike(settled, amount, last) : undefined
  const { nextRunMs } = context
  const verdict = feeds
    ? decide(amount, { nowMs, nextRunMs }, feeds.baselines, config)
    : decide(amount, { nowMs: timeMs, nextRunMs }, last ? [{ amount: last.amount, updatedAtMs: last.timeMs }] : [], config)
  explain?.(verdict.reason(context.inputName?.('value')))
  if (verdict.due) remember(feeds?.memory ? { amount, timeMs, ...feeds.memory } : { amount, timeMs })
  return verdict.due
}
