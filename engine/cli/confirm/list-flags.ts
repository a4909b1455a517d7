import { type ListChoices, listChoicesSchema } from '../../workflow/source'
import { UsageError } from '../command'
import type { Flag } from './choice-flags'

const [text, flag] = [{ type: 'string' }, { type: 'boolean' }] as const

/** The options for `parseArgs` that only a pay list has. */
export const LIST_OPTIONS = {
  list: text,
  id: text,
  recipient: text,
  amount: text,
  rounds: text,
  'round-field': text,
  'id-case': text,
  currency: text,
  'no-currency': flag,
  'currency-field': text,
  'no-currency-field': flag,
  'line-break': flag,
  'no-line-break': flag,
}
const COMMAND_OPTIONS = ['reader', 'response', 'write', 'out', 'json', 'http-replay']

const flagOf = (choice: string): string => choice.replace(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`)

/** Returns the choices that flags state about a pay list. @throws {UsageError} */
export function readListChoices(flags: readonly Flag[]): ListChoices {
  const given: Record<string, unknown> = {}
  for (const { name, value = '' } of flags.filter((each) => !COMMAND_OPTIONS.includes(each.name))) {
    const choice = Object.keys(listChoicesSchema.shape).find((each) => flagOf(each) === name.replace(/^no-/, ''))
    if (choice === undefined) throw new UsageError(`--${name} does not apply to a pay list. “phat confirm --help” lists its choices.`)
    if (choice === 'currency') given[choice] = value.split(',').flatMap((each) => each.trim() || [])
    else given[choice] = choice === 'lineBreak' ? !name.startsWith('no-') : choice === 'headerRow' ? Number(value) : value
  }
  const { data, error } = listChoicesSchema.safeParse(given)
  if (data) return data
  const [issue] = error.issues
  const expected = issue?.code === 'invalid_value' ? `takes ${issue.values.join(', ')}` : `is not valid: ${issue?.message}`
  throw new UsageError(`--${flagOf(String(issue?.path[0]))} ${expected}.`)
}

/** Returns the arguments that state choices. It is the inverse of {@link readListChoices}. */
export const listArgumentsOf = (choices: ListChoices): string[] =>
  Object.entries(choices).flatMap(([choice, value]) => {
    const [name, written] = [flagOf(choice), String(value)]
    if (value === false || (written === '' && `no-${name}` in LIST_OPTIONS)) return `--no-${name}`
    return value === true ? `--${name}` : written.startsWith('-') ? `--${name}=${written}` : [`--${name}`, written]
  })
