import { formatDuration } from '../../../../bricks/kit'
import { DAY_MS } from '../../../../bricks/kit/time/day'
import type { PortRef } from '../../../workflow/graph/graph'
import { MARKET_RECIPE } from '../../../workflow/source/recipe/feed-recipe'
import type { Sketch } from '../../sketch'
import { duration } from '../ask/typed'
import { MINUTE_MS } from '../read/durations'
import type { Branch, Condition, Drafting } from './drafting'

/** One part in 10^18, in percent. */
const PERCENT = '0.0000000000000001'

/**
 * Expresses a move by an amount as a move in percent, which is what Deviation and Change over time measure. After adding 10^18 times the
 * amount, one part in 10^18 is the amount at any level of the value. The offset is one part in 10^9 smaller, so that a move of exactly
 * the amount still passes, or larger if the move must exceed the amount.
 */
function drawAmountAsPercent(sketch: Sketch, value: PortRef, amount: string, isStrict: boolean): { value: PortRef; percent: string } {
  const expression = `value + ${amount} * (pow(10, 18) ${isStrict ? '+' : '-'} pow(10, 9))`
  const shifted = sketch.add('formula', { expression, inputs: { value: 'decimal' } }, { value })
  sketch.note(
    `The next brick measures moves in percent. With this offset, its ${PERCENT} % equals a move of ${isStrict ? 'just over ' : ''}${amount} at any level. To change the amount, replace ${amount} in the formula.`,
    shifted.id,
  )
  return { value: shifted.port('result'), percent: PERCENT }
}

const YEAR_MS = 365 * DAY_MS
const DIRECTIONS: Record<string, string> = { rises: 'up', falls: 'down' }
const SINCE: Record<string, string> = { either: 'up or down', up: 'from the lowest', down: 'from the highest' }
const heartbeatTopic = duration(
  'heartbeat',
  'What is the heartbeat? The workflow acts this often even if the value has not moved.',
  'heartbeat',
  ['1 h', '1 day', '7 days', '365 days'],
  [1000, YEAR_MS],
)

/** Adds the branch for a move, measured since the last one that fired or within a window. */
export function drawMove(
  { interview, sketch, followsRecipe }: Drafting,
  value: PortRef,
  { way, size, isAmount, isStrict }: NonNullable<Condition['move']>,
  { intervalMs, writes }: { intervalMs: number; writes: boolean },
): Branch {
  const direction = DIRECTIONS[way] ?? 'either'
  // A window shorter than the interval never holds two values.
  const within = duration(
    'window',
    'Over which period should the move be measured?',
    'within',
    ['last', '1 h', '1 day', '7 days'],
    [Math.max(MINUTE_MS, intervalMs), 30 * DAY_MS],
  )
  const sinceLast = `${SINCE[direction]} since the last ${writes ? 'write' : 'message'}`
  const windowMs = interview.settle<number>(
    {
      ...within,
      read: (text) => (text === 'last' ? 0 : size === '0' ? undefined : within.read(text)),
      format: (ms) => (ms === 0 ? sinceLast : `${direction === 'either' ? '' : `only ${direction}, `}${within.format(ms)}`),
    },
    'last',
  )
  const { percent, ...measured } = isAmount ? drawAmountAsPercent(sketch, value, size, isStrict) : { value, percent: size }
  const strictness = isStrict && !isAmount && size !== '0' && { strict: true }
  if (windowMs > 0) {
    const bound = `${isStrict ? 'more than ' : ''}${size}`
    const run = sketch.add('change', { windowMs, percent, direction, ...strictness }, measured).port('moved')
    return {
      value,
      run,
      eventText: `moved ${direction === 'either' ? '' : `${direction} `}${isAmount ? `by ${bound}` : `${bound}\u00a0%`} within ${formatDuration(windowMs)}`,
    }
  }
  const heartbeatsMs = [...(followsRecipe ? [MARKET_RECIPE.deviation.heartbeatMs] : []), DAY_MS, 7 * DAY_MS, 30 * DAY_MS]
  const defaultHeartbeatMs = writes ? heartbeatsMs.find((ms) => ms > intervalMs) : undefined
  const heartbeatMs = interview.settle(heartbeatTopic, `${defaultHeartbeatMs ?? YEAR_MS} ms`)
  const deviation = sketch.add(
    'deviation',
    { percent, heartbeatMs, ...strictness, ...(direction !== 'either' && { direction }), ...(!writes && { quietStart: true }) },
    measured,
  )
  return { value: isAmount ? value : deviation.port('value'), run: deviation.port('pass') }
}
