import { DAY_MS } from '../../../../bricks/kit/time/day'
import type { Graph } from '../../../workflow/graph/graph'
import { MARKET_RECIPE, STEADY_RECIPE } from '../../../workflow/source/recipe/feed-recipe'
import { oneOf } from '../ask/interview'
import { duration, readTypedSlots } from '../ask/typed'
import { MINUTE_MS } from '../read/durations'
import type { Slot } from '../read/reading'
import { balance, drawBalance, isPolled } from './balance'
import { describeCondition, numbersOf, resolveCondition } from './condition'
import type { Branch, Drafting } from './drafting'
import { json } from './json'
import { drawKeeper } from './keeper'
import { drawThresholds } from './lines'
import { drawMove } from './move'
import { drawNotify, type MessageSubject } from './notify'
import { price } from './price'
import { drawSchedule } from './schedule'
import { drawTransfer } from './transfer'
import { drawUptime } from './uptime'
import { weather } from './weather'
import { drawWrite } from './write'

const SUBJECT: Slot[] = ['what', 'pair', 'measure', 'place', 'unit', 'source', 'path', 'account']
const SCHEDULE: Slot[] = ['every', 'time', 'days', 'cron']
const RECIPE_MOVE = { way: 'moves', size: MARKET_RECIPE.deviation.percent, isAmount: false, isStrict: false }

const whatTopic = oneOf('what', 'The sentence does not match a known kind of workflow. What should the workflow be about?', {
  price: 'a price',
  weather: 'the weather',
  json: 'a number from an API',
  balance: 'an account balance',
  transfer: 'token transfers',
  uptime: 'a site’s uptime',
  keeper: 'a scheduled contract call',
})

const destinationTopic = oneOf('destination', 'What should the workflow do with the value? Writing to a chain costs gas.', {
  notify: 'send a message',
  feed: 'write a feed on chain',
  contract: 'call my contract',
  'feed and notify': 'write a feed and send a message',
  'contract and notify': 'call my contract and send a message',
})

const outageTopic = oneOf('destination', 'A drafted workflow can report an outage only with a message. Should it send one?', {
  notify: 'send a message',
})

const scopeTopic = {
  ...oneOf('scope', 'Does the condition also apply to the write?', {
    both: 'apply it to the write and the message',
    message: 'apply it to the message only',
  }),
  about: 'destination',
}

const averageTopic = duration(
  'average',
  'Over which period should the value be averaged?',
  'averaged over',
  ['30 min', '1 h', '1 day'],
  [MINUTE_MS, 30 * DAY_MS],
)
const limitTopic = duration(
  'limit',
  'What is the minimum time between two actions?',
  'at most once in',
  ['10 min', '1 h', '1 day'],
  [1000, 365 * DAY_MS],
)

/** Builds the workflow as schedule → value → condition → actions, and asks for each part as it is needed. */
export function drawShape(drafting: Drafting): { name: string; targets: Graph['meta']['targets'] } {
  const { interview, reading, sketch, followsRecipe } = drafting
  if (interview.peek('what') === 'keeper') resolveSubject(drafting)
  const keeper = drawKeeper(drafting)
  if (keeper) return keeper
  const what = resolveSubject(drafting)
  if (what === 'transfer' || (what === 'balance' && !isPolled(reading))) {
    const { branch, ...watched } = (what === 'transfer' ? drawTransfer : drawBalance)(drafting)
    return { name: `${watched.name} ${branch.eventText}`, targets: drawActions(drafting, resolveDestination(drafting), watched, [branch]) }
  }
  if (what === 'uptime') {
    const { name, branches } = drawUptime(drafting)
    interview.settle(outageTopic, reading.has('write', 'call') ? undefined : 'notify')
    return {
      name: `${name} ${branches.map(({ eventText }) => eventText).join(' or ')}`,
      targets: drawActions(drafting, 'notify', { name }, branches),
    }
  }
  const subject = (what === 'price' ? price : what === 'weather' ? weather : what === 'balance' ? balance : json)(drafting)
  const condition = resolveCondition(drafting, { ...subject, unit: subject.quote ?? subject.unit })
  const destination = resolveDestination(drafting)
  const isConditional = numbersOf(condition).length > 0
  // “The average of three exchanges” is taken across markets, and not over time.
  const isOverTime =
    reading.slots.has('average') ||
    reading
      .all('average')
      .some((token) => token.value === 'time' || !(reading.slots.has('sources') || reading.slotOf.get(token) === 'across'))
  const usualInterval = isConditional || isOverTime || subject.waits ? subject.every : `${STEADY_RECIPE.everyMs} ms`
  const saysWhen = isConditional || subject.waits || SCHEDULE.some((slot) => reading.slots.has(slot))
  const mayAddDeviation = followsRecipe && destination === 'feed' && !saysWhen
  const writesOnMove = condition.move !== undefined && condition.move.size !== '0' && interview.peek('scope') !== 'message'
  // The recipe’s interval is affordable only if a run neither writes nor sends a message until the price has moved.
  const takesRecipeInterval = mayAddDeviation || (followsRecipe && writesOnMove)
  const { run, intervalMs } = drawSchedule(drafting, takesRecipeInterval ? `${MARKET_RECIPE.everyMs} ms` : usualInterval, isConditional)
  let value = subject.draw(run, condition)
  if (isOverTime) {
    reading.claim('average', reading.free('average'))
    value = sketch.add('twap', { windowMs: interview.settle(averageTopic) }, { value }).port('value')
  }
  const takesDeviation = mayAddDeviation && intervalMs < MARKET_RECIPE.deviation.heartbeatMs
  const move = takesDeviation ? RECIPE_MOVE : condition.move
  const branches = move
    ? [drawMove(drafting, value, move, { intervalMs, writes: destination !== 'notify' })]
    : isConditional
      ? drawThresholds(drafting, subject, value, condition)
      : [{ value }]
  const purpose = destination.startsWith('feed')
    ? 'feed'
    : isConditional
      ? describeCondition(condition, subject.quote ?? subject.unit)
      : destination === 'notify'
        ? 'report'
        : 'to a contract'
  return { name: `${subject.name} ${purpose}`, targets: drawActions(drafting, destination, subject, branches) }
}

/** Decides the kind of subject. A typed answer such as “wind in Oslo” also fills the subject’s other slots. */
function resolveSubject({ interview }: Drafting): string {
  const read = (text: string) => whatTopic.read(text) ?? readTypedSlots(SUBJECT, text)?.get('what')
  const what = interview.settle({ ...whatTopic, example: 'ETH/USD', read })
  for (const [slot, value] of readTypedSlots(SUBJECT, interview.peek('what') ?? '') ?? [])
    if (SUBJECT.includes(slot)) interview.propose(slot, value, 'answer')
  return what
}

/** Decides the destination. If a language model contributed, a write to a chain needs the user’s explicit answer. */
function resolveDestination({ interview, reading }: Drafting): string {
  const statedDestination = reading.slots.get('destination')
  if (statedDestination && (statedDestination === 'notify' || !interview.hasModel()))
    interview.propose('destination', statedDestination, reading.guessed.has('destination') ? 'assumed' : 'text')
  return interview.settle(destinationTopic)
}

function drawActions(drafting: Drafting, destination: string, subject: MessageSubject, all: Branch[]): Graph['meta']['targets'] {
  const { interview, reading, sketch } = drafting
  const windowMs = reading.slots.has('limit') ? interview.settle(limitTopic) : undefined
  const branches = all.map(
    ({ eventText, omitsValue, details, ...inputs }): Branch => ({
      ...inputs,
      ...(details && { details }),
      ...(omitsValue && { omitsValue }),
      ...(eventText && { eventText }),
      ...(windowMs && { run: sketch.add('rate-limit', { most: 1, windowMs }, inputs).port('pass') }),
    }),
  )
  const scope = destination.includes(' and ') && all[0]?.run ? interview.settle(scopeTopic) : 'both'
  const everyRun = all.slice(0, 1).map(({ value }) => ({ value }))
  const targets =
    destination === 'notify'
      ? {}
      : drawWrite(drafting, destination.startsWith('contract'), subject.name, scope === 'message' ? everyRun : branches)
  if (destination.endsWith('notify')) drawNotify(drafting, subject, branches)
  return targets
}
