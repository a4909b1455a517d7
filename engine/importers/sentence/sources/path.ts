import { compilePath, Fault } from '../../../../bricks/kit'
import { COMBINATIONS, type Combination } from '../../../../bricks/kit/sources/combine-rows'
import { oneOf, questionOf, type Topic, Unanswered } from '../ask/interview'
import { DEMO_MARKET, type Drafting } from '../shapes/drafting'
import { fold } from '../words/lexicon'
import type { PlannedSource } from './plan'

/** A source that works offline. */
export const SAMPLE = `${DEMO_MARKET}/coinbase/products/ETH-USD/ticker`

/** The topic that asks how the items of a list become one number. It applies to every source. */
export const aggregateTopic = {
  ...oneOf('aggregate', 'Does the path give a single value, or a list? How should a list become one number?', {
    sum: 'the sum',
    mean: 'the average',
    median: 'the median',
    min: 'the minimum',
    max: 'the maximum',
    count: 'the count',
    one: 'a single value',
  }),
  about: 'path',
}

/** Returns the combination that an answer to {@link aggregateTopic} names, if any. */
export const combinationOf = (operation: string | undefined): Combination | undefined => COMBINATIONS.find((each) => each === operation)

/** Whether a text is only the name of a field, which may be anywhere in the response. */
export const isFieldName = (text: string): boolean => /^\w+$/.test(text)

/** The topic that asks where a source’s number is. */
export const pathTopic = ({ id, url, name, isOnly, path, words }: PlannedSource, offers: readonly string[]): Topic<string> => ({
  id: id('path'),
  about: 'path',
  text: `What is the JSON path of the number in the response${isOnly ? '' : ` of ${name}`}?`,
  offers,
  example: '$.data.price',
  lookup: url === SAMPLE || (path && !isFieldName(path.text)) ? undefined : { url, fields: words.map(({ text }) => text) },
  read: readPath,
  format: (at) => `path ${at}`,
})

/** Stops drafting, because the value that was chosen for a source cannot be used. */
export function refuseSource(planned: PlannedSource, problem: string): never {
  throw new Unanswered({ ...questionOf(pathTopic(planned, [])), problem })
}

/** Returns the path that the user gave for a source. A field name in the sentence is no path, but one of the source’s words. */
export function givenPath({ interview }: Drafting, { id, url, path }: PlannedSource): string | undefined {
  const text = interview.peek(id('path')) ?? (url === SAMPLE ? '$.price' : undefined)
  return text === undefined || (path && isFieldName(text) && !interview.isAnswered(id('path'))) ? undefined : text
}

/** Parses a JSON path, with or without its `$.`. */
export function readPath(text: string): string | undefined {
  const path = text.startsWith('$') ? text : `$.${text.replace(/\.(\d+)\b(?![^[]*\])/g, '[$1]')}`
  try {
    compilePath(path)
    return path
  } catch (error) {
    if (error instanceof Fault) return undefined
    throw error
  }
}

/** Returns the sentence’s word for an aggregate if it may instead be part of a field’s name, as “total” may. */
export const doubtfulAggregate = ({ reading }: Drafting): string | undefined =>
  reading.all('aggregate').find(({ mayNameField }) => mayNameField)?.text

/** Whether the sentence’s aggregate is a word in the name of a path’s last field, as “total” is in `$.totalStaked`. */
export function isAggregateInName(drafting: Drafting, path = ''): boolean {
  const word = doubtfulAggregate(drafting)
  const names = path.replace(/\[\?[^\]]*\]/g, '').match(/'[^']*'|"[^"]*"|\p{L}[\p{L}\d_-]*/gu)
  const words = names?.at(-1)?.match(/\p{Lu}+(?!\p{Ll})|\p{Lu}?\p{Ll}+/gu) ?? []
  return word !== undefined && words.some((each) => fold(each) === fold(word))
}
