import { parseArgs } from 'node:util'
import { compareDecimals, isDecimal, readDecimal } from '../../../bricks/kit'
import { parseDurations } from '../../../bricks/kit/fixes/durations'
import { COMBINATIONS, type Combination, type Guards, MAX_SOURCES, type SourceChoices } from '../../workflow/source'
import { UsageError } from '../command'
import { CHOICE_OPTIONS, type Flag, readChoices } from './choice-flags'

/** A URL or a file, with the options that apply to it. A guard that is present and undefined was turned off. */
export interface SourceArgument {
  name: string
  choices: SourceChoices
  combine: Combination | undefined
  guards: Guards
  headers: Record<string, string>
  responseFile: string | undefined
}

const [text, flag] = [{ type: 'string' }, { type: 'boolean' }] as const
const OPTIONS = {
  combine: text,
  'max-age': text,
  'no-max-age': flag,
  range: text,
  'no-range': flag,
  header: text,
  response: text,
  reader: text,
  write: flag,
  out: { type: 'string', short: 'o' },
  every: text,
  'min-sources': text,
  'http-replay': text,
  json: flag,
} as const

/** Reads the command line. An option applies to the source before it, or to all sources if it comes first. @throws {UsageError} */
export function readArguments(args: string[]) {
  const { values, tokens } = parseArgs({ args, allowPositionals: true, tokens: true, options: { ...CHOICE_OPTIONS, ...OPTIONS } })
  const shared: Flag[] = []
  const groups: { name: string; flags: Flag[] }[] = []
  for (const token of tokens)
    if (token.kind === 'positional') groups.push({ name: token.value, flags: [...shared] })
    else if (token.kind === 'option') (groups.at(-1)?.flags ?? shared).push(token)
  const [first, ...others] = groups.map(({ name, flags }) => readSource(name, flags))
  if (!first) throw new UsageError('Specify a URL, a saved response or a workflow file.')
  if (groups.length > MAX_SOURCES) throw new UsageError(`Specify at most ${MAX_SOURCES} sources, not ${groups.length}.`)
  return { values, sources: [first, ...others] as const }
}

function readSource(name: string, flags: readonly Flag[]): SourceArgument {
  const last = (option: string) => flags.findLast((each) => each.name === option || each.name === `no-${option}`)
  const [combine, maxAge, range] = [last('combine')?.value, last('max-age'), last('range')]
  const known = COMBINATIONS.find((each) => each === combine)
  if (combine !== undefined && !known) throw new UsageError(`--combine takes ${COMBINATIONS.join(', ')}, not “${combine}”.`)
  return {
    name,
    choices: readChoices(flags),
    combine: known,
    guards: {
      ...(maxAge && { maxAgeMs: maxAge.value === undefined ? undefined : readDuration(maxAge.value, '--max-age') }),
      ...(range && { range: range.value === undefined ? undefined : readRange(range.value) }),
    },
    headers: Object.fromEntries(flags.flatMap((each) => (each.name === 'header' ? [readHeader(each.value ?? '')] : []))),
    responseFile: last('response')?.value,
  }
}

/** @throws {UsageError} */
export function readDuration(written: string, option: string): number {
  const [ms, other] = parseDurations(written)
  if (ms === undefined || other !== undefined) throw new UsageError(`${option} takes a duration such as 15m, 3h or 2d, not “${written}”.`)
  return ms
}

function readRange(written: string): Guards['range'] {
  const [min = '', max = '', more] = written.split('..')
  if (more === undefined && isDecimal(min) && isDecimal(max) && compareDecimals(readDecimal(min), readDecimal(max)) <= 0)
    return { min, max }
  throw new UsageError(`--range takes MIN..MAX, such as 100..9000.5, not “${written}”.`)
}

/** The text is not quoted in the error, because it may hold a key. */
function readHeader(written: string): [string, string] {
  const [, name, value] = /^([\w-]+): *(.*)$/.exec(written) ?? []
  if (name === undefined || value === undefined) throw new UsageError('Write the option as --header "NAME: VALUE".')
  return [name.toLowerCase(), value]
}
