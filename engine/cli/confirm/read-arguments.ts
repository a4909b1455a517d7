import { parseArgs } from 'node:util'
import { compareDecimals, Fault, isDecimal, readDecimal } from '../../../bricks/kit'
import { tryOpeningHours } from '../../../bricks/kit/hours/parse'
import { standardHours } from '../../../bricks/kit/hours/standard-hours'
import { explainWebSocket } from '../../../bricks/kit/http/web-socket'
import { canonicalDecimal } from '../../../bricks/kit/numbers/decimal'
import { COMBINATIONS, type Combination, type Guards, MAX_SOURCES, type SourceChoices } from '../../workflow/source'
import { UsageError } from '../command'
import { ADDRESS_FLAGS, ADDRESS_OPTIONS, isAddress, readAddressChoices } from './address/flags'
import { CHOICE_OPTIONS, type Flag, readChoices } from './choice-flags'
import { LIST_OPTIONS } from './list-flags'
import { readDuration } from './read-duration'
import { REQUEST_FLAGS } from './request-flags'

/** A URL, an address or a file, with the options that apply to it. A guard that is present and undefined was turned off. */
export interface SourceArgument {
  name: string
  flags: readonly Flag[]
  choices: SourceChoices
  combine: Combination | undefined
  guards: Guards
  /** Set by `--range proposed`, which replaces the range of an entry of Sources with a new proposal. */
  proposesRange: boolean
  /** Whether to use 1 divided by the number. Without `--invert` or `--no-invert`, an entry keeps its setting. */
  invert: boolean | undefined
  /** The currency of the number, if it is not the quote of the pair. */
  quote: string | undefined
  requestFlags: Flag[]
  /** The source’s name in a Sources brick. */
  entryName: string | undefined
  responseFile: string | undefined
}

const [text, flag] = [{ type: 'string' }, { type: 'boolean' }] as const
const OPTIONS = {
  combine: text,
  'max-age': text,
  'no-max-age': flag,
  range: text,
  'no-range': flag,
  'opening-hours': text,
  'no-opening-hours': flag,
  invert: flag,
  'no-invert': flag,
  header: text,
  request: text,
  'redirect-host': text,
  source: text,
  name: text,
  'max-spread': text,
  'max-spread-abs': text,
  response: text,
  reader: text,
  write: flag,
  out: { type: 'string', short: 'o' },
  every: text,
  recipe: flag,
  'min-sources': text,
  'http-replay': text,
  json: flag,
  rpc: { type: 'string', multiple: true },
} as const

/** The options of the whole command, wherever they stand. */
const GLOBAL_FLAGS =
  'name max-spread max-spread-abs reader write out every recipe min-sources http-replay json rpc pair lower-of-both'.split(' ')
/** The options that both a URL and an address take. */
const COMMON_FLAGS = [...GLOBAL_FLAGS, 'source', 'quote', 'max-age']

const fits = ({ name }: Flag, kind: 'address' | 'URL'): boolean =>
  COMMON_FLAGS.includes(name) || ADDRESS_FLAGS.includes(name) === (kind === 'address')

/** @throws {UsageError} if a source has an option of the other kind of source, which would have no effect. */
export function refuseOtherFlags(flags: readonly Flag[], kind: 'address' | 'URL'): void {
  const other = flags.find((flag) => !fits(flag, kind))
  if (other) throw new UsageError(`--${other.name} does not apply to ${kind === 'URL' ? 'a URL or a response' : 'an address'}.`)
}

/**
 * Reads the command line. An option applies to the source before it, or to all sources if it comes first. With `skipsFirst`, the first
 * argument is the workflow that the sources join.
 * @throws {UsageError}
 */
export function readArguments(args: string[], skipsFirst = false) {
  const { values, tokens } = parseArgs({
    args,
    allowPositionals: true,
    tokens: true,
    options: { ...ADDRESS_OPTIONS, ...CHOICE_OPTIONS, ...LIST_OPTIONS, ...OPTIONS },
  })
  const shared: Flag[] = []
  const groups: { name: string; flags: Flag[] }[] = []
  const skipped = skipsFirst && tokens.find(({ kind }) => kind === 'positional')
  for (const token of tokens.filter((each) => each !== skipped))
    if (token.kind === 'positional') groups.push({ name: token.value, flags: [] })
    else if (token.kind === 'option') (groups.at(-1)?.flags ?? shared).push(token)
  const kindOf = (name: string) => (isAddress(name) ? 'address' : 'URL')
  const hasBothKinds = new Set(groups.map(({ name }) => kindOf(name))).size > 1
  const [first, ...others] = groups.map(({ name, flags }) =>
    readSource(name, [...shared.filter((each) => !hasBothKinds || fits(each, kindOf(name))), ...flags]),
  )
  if (!first) throw new UsageError('Specify a URL, an address, a saved response or a workflow file.')
  if (groups.length > MAX_SOURCES) throw new UsageError(`Specify at most ${MAX_SOURCES} sources, not ${groups.length}.`)
  const { pair, lowerOfBoth } = readAddressChoices(
    [...shared, ...groups.flatMap(({ flags }) => flags)].filter(({ name }) => GLOBAL_FLAGS.includes(name)),
  )
  return { values, pair, lowerOfBoth, sources: [first, ...others] as const }
}

function readSource(name: string, flags: readonly Flag[]): SourceArgument {
  const unsupported = explainWebSocket(name)
  if (unsupported) throw new UsageError(unsupported)
  const last = (option: string) => flags.findLast((each) => each.name === option || each.name === `no-${option}`)
  const [combine, maxAge, range, hours] = [last('combine')?.value, last('max-age'), last('range'), last('opening-hours')]
  const known = COMBINATIONS.find((each) => each === combine)
  if (combine !== undefined && !known) throw new UsageError(`--combine takes ${COMBINATIONS.join(', ')}, not “${combine}”.`)
  const proposesRange = range?.value === 'proposed'
  return {
    name,
    flags,
    proposesRange,
    invert: last('invert') && last('invert')?.name === 'invert',
    quote: readAddressChoices(flags.filter((each) => each.name === 'quote')).quote,
    choices: readChoices(flags),
    combine: known,
    guards: {
      ...(maxAge && { maxAgeMs: maxAge.value === undefined ? undefined : readDuration(maxAge.value, '--max-age') }),
      ...(range && !proposesRange && { range: range.value === undefined ? undefined : readRange(range.value) }),
      ...(hours && { openingHours: hours.value === undefined ? undefined : readOpeningHours(hours.value) }),
    },
    requestFlags: flags.filter((each) => REQUEST_FLAGS.includes(each.name)),
    entryName: last('source')?.value,
    responseFile: last('response')?.value,
  }
}

function readRange(written: string): Guards['range'] {
  const [min = '', max = '', more] = written.split('..')
  if (more === undefined && isDecimal(min) && isDecimal(max) && compareDecimals(readDecimal(min), readDecimal(max)) <= 0)
    return { min, max }
  throw new UsageError(`--range takes MIN..MAX, such as 100..9000.5, not “${written}”.`)
}

function readOpeningHours(written: string): string {
  const standard = standardHours(written)
  const hours = tryOpeningHours(standard)
  if (hours instanceof Fault) throw new UsageError(`--opening-hours: ${hours.message} ${hours.remedy}`)
  return standard
}

/** Returns the settings of the Sources brick that options give. @throws {UsageError} */
export function readSpread(values: Partial<Record<'max-spread' | 'max-spread-abs', string>>): Record<string, string> {
  const read = (option: keyof typeof values, setting: string) => {
    const written = values[option]
    if (written === undefined) return {}
    if (!/^\d{1,30}(?:\.\d{1,30})?$/.test(written)) throw new UsageError(`--${option} takes a number such as 2.5, not “${written}”.`)
    return { [setting]: canonicalDecimal(written) }
  }
  return { ...read('max-spread', 'maxSpread'), ...read('max-spread-abs', 'maxSpreadAbs') }
}
