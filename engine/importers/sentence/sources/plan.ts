import { normalizeName } from '../../../../bricks/kit/json/json-fields'
import { MAX_SOURCES } from '../../../../bricks/kit/sources/limits'
import { oneOf, Unanswered } from '../ask/interview'
import { readUrl } from '../ask/typed'
import type { Drafting } from '../shapes/drafting'
import { is, type Token } from '../tokens/token'

/** A URL to read, with what the sentence says about its value. */
export interface PlannedSource {
  url: string
  /** The source’s name in questions. */
  name: string
  isOnly: boolean
  /** Returns the id of one of this source’s topics: `path` for the first source, and `path-2` for the second. */
  id(topic: string): string
  /** The path as the sentence writes it. */
  path: Token | undefined
  /** The words that may name the value’s field. A word can span several tokens, as “rain_mm” does. */
  words: { text: string; tokens: Token[] }[]
}

export type SourcePlan = [PlannedSource, ...PlannedSource[]]

const MEDIAN = /(?<![\w/.$-])m[eé]dia+n[ae]?(?!\w)/i

/** Lists the sources of a sentence whose first URL is `firstUrl`. Several URLs are only accepted as the sources of one median. */
export function planSources(drafting: Drafting, firstUrl: string): SourcePlan {
  const { interview, reading } = drafting
  const [first, ...others] = reading.sources
  if (first) confirmMedian(drafting)
  const urls = others.map(({ url }, at) => {
    const id = `source-${at + 2}`
    interview.propose(id, url, 'text')
    return interview.settle({
      id,
      about: 'source',
      text: `Which URL should source ${at + 2} be read from?`,
      offers: [url],
      example: 'https://api.example.com/value',
      read: readUrl,
      format: (source) => `from ${new URL(source).host}`,
    })
  })
  const hosts = [firstUrl, ...urls].map((url) => new URL(url).host)
  const plan = (url: string, at: number): PlannedSource => {
    const { host, pathname } = new URL(url)
    const path = first ? reading.sources[at]?.path : reading.all('path')[0]
    const id = (topic: string) => (at === 0 ? topic : `${topic}-${at + 1}`)
    if (path) interview.propose(id('path'), path.value, 'text')
    const name = hosts.indexOf(host) === hosts.lastIndexOf(host) ? host : `${host}${pathname.slice(0, 60)} (source ${at + 1})`
    return { url, name, isOnly: !first, id, path, words: findFieldWords(drafting, path) }
  }
  return [plan(firstUrl, 0), ...urls.map((url, at) => plan(url, at + 1))]
}

/** Decides that several URLs are one median. The user is asked if the sentence may mean something else, such as a sum or a fallback. */
function confirmMedian({ interview, reading, sentence }: Drafting): void {
  const count = reading.sources.length
  if (count > MAX_SOURCES)
    throw new Unanswered({
      id: 'across',
      about: 'source',
      text: `The sentence has ${count} sources, but a median takes at most ${MAX_SOURCES}. Remove ${count - MAX_SOURCES} from the sentence.`,
      choices: [],
    })
  const isStated = MEDIAN.test(sentence)
  if (reading.slots.has('across') && (isStated || !reading.guessed.has('across')))
    interview.propose('across', 'median', isStated ? 'text' : 'assumed')
  const text = `A draft takes the median of several sources. It cannot add, average or compare them, write each of them, or use one as a fallback. Should these ${count} URLs be one median? If one of them receives the message, write “to” before it.`
  interview.settle({ ...oneOf('across', text, { median: `median of ${count} sources` }), about: 'source' })
}

function findFieldWords({ reading, sentence }: Drafting, path: Token | undefined): PlannedSource['words'] {
  const words = [...sentence.matchAll(/[\p{L}\d_]+/gu)].map(({ 0: text, index }) => ({
    text,
    tokens: reading.tokens.filter(({ from, to }) => from >= index && to <= index + text.length),
  }))
  const named = words.filter(({ tokens }) => path && tokens.includes(path))
  const mayName = (token: Token) =>
    (token.mayNameField || is(token, 'unknown', 'other', 'price', 'measure', 'balance')) && reading.slotOf.get(token) !== 'across'
  return named.length > 0 ? named : words.filter(({ tokens }) => tokens.some(mayName))
}

/** Marks the words that name one of these fields as used. */
export function claimFieldWords({ reading }: Drafting, { words }: PlannedSource, fields: readonly string[]): void {
  const names = fields.map(normalizeName)
  for (const { text, tokens } of words) if (names.includes(normalizeName(text))) reading.claim('path', tokens)
}
