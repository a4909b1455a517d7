import { compilePath, Fault } from '../../../../bricks/kit'
import { normalizeName } from '../../../../bricks/kit/json/json-fields'
import type { PortRef } from '../../../workflow/graph/graph'
import type { Sketch } from '../../sketch'
import { oneOf } from '../ask/interview'
import { readUrl } from '../ask/typed'
import { isListPath, mayBeOneNumber } from '../tokens/aggregates'
import { is } from '../tokens/token'
import { DEMO_MARKET, type Drafting, type Subject } from './drafting'
import { price, readPair } from './price'

const SAMPLE = `${DEMO_MARKET}/coinbase/products/ETH-USD/ticker`

const aggregateTopic = {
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

/** The subject for a number in the JSON at a URL, used for anything that is neither a coin nor the weather. */
export function json(drafting: Drafting): Subject {
  const { interview, reading, sketch } = drafting
  const [other] = reading.all('other')
  const currency = reading.all('fiat')[0]?.value ?? 'USD'
  const substituteCoin = other?.value === 'gold' ? 'PAXG' : reading.all('coin')[0]?.value
  const url = interview.settle({
    id: 'source',
    text: `${other ? `There is no built-in source for “${other.text}”. ` : ''}Which URL should the value be read from?`,
    offers: [...(other && substituteCoin ? [`${substituteCoin}/${currency}`] : []), SAMPLE],
    example: 'https://api.example.com/value',
    read: (text) => readUrl(text) ?? readPair(text),
    format: (source) =>
      source === SAMPLE
        ? 'a simulated value for now'
        : readUrl(source)
          ? `from ${new URL(source).host}`
          : `the price ${source}${source.startsWith('PAXG') ? ', a gold token,' : ''} instead`,
  })
  if (!readUrl(url)) {
    interview.propose('pair', url, 'answer')
    return price(drafting)
  }
  const words = findFieldWords(drafting)
  const isExact = url === SAMPLE || reading.all('path').some(({ text }) => !/^\w+$/.test(text))
  const path = interview.settle(
    {
      id: 'path',
      text: 'What is the JSON path of the number in the response?',
      offers: ['$.price', '$.value', '$.data.amount'],
      example: '$.data.price',
      lookup: isExact ? undefined : { url, fields: words.map(({ text }) => text) },
      read: readPath,
      format: (at) => `path ${at}`,
    },
    url === SAMPLE ? '$.price' : undefined,
  )
  const operation = interview.peek('aggregate') || path.includes('*') ? interview.settle(aggregateTopic, 'one') : 'one'
  // The path may come from an answer, and only then show that the sentence’s “sum” is of a list.
  if (operation === 'one' || mayBeOneNumber(operation, path)) interview.confirm('aggregate', aggregateTopic.text)
  const field = path
    .replace(/\[\?[^\]]*\]/g, '')
    .match(/[a-z]\w{0,30}/gi)
    ?.at(-1)
  for (const { text, tokens } of words) if (field && normalizeName(text) === normalizeName(field)) reading.claim('path', tokens)
  const name = operation === 'one' ? (field ?? 'The value') : `T${aggregateTopic.format(operation).slice(1)} of ${field ?? 'the values'}`
  return {
    name: `${name} at ${new URL(url).hostname.slice(0, 60)}`,
    offers: [],
    every: '5 min',
    draw(run) {
      const reply = sketch.add('http-fetch', { url }, { run })
      const value = drawNumber(sketch, reply.port('body'), path, operation)
      return sketch.add('median', {}, { value }).port('value')
    },
  }
}

/** The words that may name a field of the response. A word can span several tokens, as “rain_mm” does. */
function findFieldWords({ reading, sentence }: Drafting) {
  const words = [...sentence.matchAll(/[\p{L}\d_]+/gu)].map(({ 0: text, index }) => ({
    text,
    tokens: reading.tokens.filter(({ from, to }) => from >= index && to <= index + text.length),
  }))
  const named = words.filter(({ tokens }) => tokens.some((token) => is(token, 'path')))
  return named.length > 0 ? named : words.filter(({ tokens }) => tokens.some((token) => is(token, 'unknown', 'other', 'price', 'measure')))
}

/** Adds the bricks that select a number, or that select a list and reduce it with an operation of List. */
function drawNumber(sketch: Sketch, json: PortRef, path: string, operation: string): PortRef {
  const select = (config: object) => sketch.add('json-select', { path, ...config }, { json }).port('value')
  if (operation === 'one') return select({ as: 'decimal' })
  // Items of any type can be counted, and so can none.
  const isCount = operation === 'count'
  const matches = isCount ? { as: 'json', take: 'all', ifNone: 'empty' } : { as: 'decimal', take: 'all' }
  const value = select(isListPath(path) ? matches : { as: 'json' })
  return sketch.add('list', { operation, ...(isCount && { items: 'any' }) }, { value }).port('value')
}

function readPath(text: string): string | undefined {
  const path = text.startsWith('$') ? text : `$.${text.replace(/\.(\d+)\b(?![^[]*\])/g, '[$1]')}`
  try {
    compilePath(path)
    return path
  } catch (error) {
    if (error instanceof Fault) return undefined
    throw error
  }
}
