import { parsePath, ROW } from '../../../../bricks/kit/confirmed/path'
import type { Confirmed } from '../../../../bricks/kit/confirmed/schema'
import type { PortRef } from '../../../workflow/graph/graph'
import type { AddBrick, ConfirmedSource } from '../../../workflow/source/draw-sources'
import { questionOf, Unanswered } from '../ask/interview'
import { hasSeveralPaths } from '../read/sources'
import type { Drafting } from '../shapes/drafting'
import { isListPath, mayBeOneNumber } from '../tokens/aggregates'
import { aggregateTopic, doubtfulAggregate, isAggregateInName, pathTopic, readPath, SAMPLE } from './path'
import type { PlannedSource } from './plan'
import { whenTopic } from './wait'

/** A source whose response is not known. It is read as JSON, without guards. */
export interface UnconfirmedSource {
  url: string
  path: string
  /** An operation of List, or `one`. */
  operation: string
  when: Confirmed['when']
}

const USUAL_PATHS = ['$.price', '$.value', '$.data.amount']

const isPathOfOneValue = (path = ''): boolean => parsePath(path)?.includes(ROW) === false

/** Whether only JSON select can read a source. Sources needs a confirmation for rows, and knows only a part of JSONPath. */
export const needsJsonSelect = ({ path, operation }: UnconfirmedSource): boolean => operation !== 'one' || !isPathOfOneValue(path)

/** Decides how to read a source from the sentence and the answers alone. `failure` says why its response could not be used. */
export function settleUnconfirmed(
  drafting: Drafting,
  planned: PlannedSource,
  failure: { problem: string; offers: string[] } | undefined,
): UnconfirmedSource {
  const { interview, reading } = drafting
  const { url, id, isOnly } = planned
  const waits = isOnly && (reading.has('state') || interview.peek('when') !== undefined)
  const topic = pathTopic(planned, failure?.offers ?? USUAL_PATHS)
  const oneValue = {
    rule: 'To wait for a state, give the path of one value, or confirm the source.',
    read: (text: string) => [readPath(text)].find(isPathOfOneValue),
  }
  // One answer is enough for sources that are alike.
  const isAlike = id('path') !== 'path' && !failure && !hasSeveralPaths(reading)
  const assumed = url === SAMPLE ? '$.price' : isAlike ? interview.peek('path') : undefined
  let path: string
  try {
    path = interview.settle({ ...topic, ...(waits && oneValue) }, assumed)
  } catch (error) {
    throw error instanceof Unanswered && failure ? new Unanswered({ problem: failure.problem, ...error.question }) : error
  }
  // A response without any number points to the URL, and not to the path.
  const urlTopic = {
    ...topic,
    id: id('source'),
    about: 'source',
    text: `Is the URL of ${planned.name} right?`,
    example: url,
    lookup: undefined,
  }
  if (failure) interview.later.push({ ...questionOf(failure.offers.length > 0 ? topic : urlTopic), problem: failure.problem })
  const isInName = isAggregateInName(drafting, path)
  if (waits && isInName) reading.reassign('aggregate', 'path')
  if (waits) return { url, path, operation: 'one', when: interview.settle(whenTopic(drafting)) }
  if (isInName || (doubtfulAggregate(drafting) && !isListPath(path))) interview.imply('aggregate', 'one')
  const operation = interview.peek('aggregate') || path.includes('*') ? interview.settle(aggregateTopic, 'one') : 'one'
  // The path may come from an answer, and only then show that the sentence’s “sum” is of a list.
  if (operation === 'one' ? !isInName || isListPath(path) : mayBeOneNumber(operation, path))
    interview.confirm('aggregate', aggregateTopic.text)
  return { url, path, operation, when: undefined }
}

/** Returns a source that reads the number at a path, and checks nothing else. */
export const sourceAtPath = ({ url, path, when }: Omit<UnconfirmedSource, 'operation'>): ConfirmedSource => ({
  request: { url },
  format: 'json',
  confirmed: { value: { path, as: 'decimal' }, ...(when && { when }) },
  guards: {},
})

/** Adds the bricks that select a number, or that select a list and reduce it with an operation of List. */
export function drawUnconfirmed(add: AddBrick, run: PortRef, { url, path, operation, when }: UnconfirmedSource) {
  // Items of any type can be counted, and so can none.
  const isCount = operation === 'count'
  const matches = isCount ? { as: 'json', take: 'all', ifNone: 'empty' } : { as: 'decimal', take: 'all' }
  const selection = operation === 'one' ? { as: 'decimal' } : isListPath(path) ? matches : { as: 'json' }
  // Only the setting `confirmed` can wait for a state.
  const config = when ? { confirmed: sourceAtPath({ url, path, when }).confirmed } : { path, ...selection }
  const reader = add('json-select', config, { json: add('http-fetch', { url }, { run }).port('body') })
  const value = reader.port('value')
  const combined = operation === 'one' ? value : add('list', { operation, ...(isCount && { items: 'any' }) }, { value }).port('value')
  return { value: combined, reader: reader.id }
}
