import * as z from 'zod'
import {
  type ConfigIssue,
  canonicalJson,
  defineBrick,
  Fault,
  formatType,
  isDecimal,
  isPrice,
  plainValue,
  readDecimal,
  type Value,
  type WireType,
} from '../kit'
import { withAmount } from '../kit/numbers/amounts'
import type { RunClock } from '../kit/time/event-time'

const config = z.object({
  atFirst: z
    .enum(['same', 'nothing', 'default'])
    .default('same')
    .meta({
      title: 'On the first run',
      widget: 'select',
      names: { same: 'current value' },
      description: 'What to output when there is no previous value.',
    }),
  otherwise: z.string().max(2000).default('').meta({
    title: 'Default',
    widget: 'text',
    placeholder: '0',
    description: 'A number, text, a time in Unix ms, or true or false.',
  }),
})

type Config = z.output<typeof config>

const stateSchema = z.object({ value: z.custom<Value>((value) => value !== undefined), timeMs: z.int() })
/** The size limit of the value stored for the next run, in characters of canonical JSON. */
const MAX_STORED_CHARS = 16_384

/** Defines one version of the brick, with the clock that the version uses. */
export const definePrevious = (version: number, clock: RunClock) =>
  defineBrick({
    id: 'previous',
    version,
    kind: 'state',
    title: 'Previous',
    summary: 'Outputs the value from the previous run, and stores the current one for the next.',
    keywords: ['memory', 'last', 'before', 'remember', 'state', 'delta'],
    settingConditions: { otherwise: { atFirst: ['default'] } },
    icon: 'history',
    needs: [],
    config,
    inputs: { value: { title: 'Value', accepts: ['any'] } },
    outputs: ({ inputs }) => ({ value: inputs.value ? formatType(inputs.value) : 'json', at: 'time', first: 'bool' }),
    stateful: true,
    state: { delaysValue: true },
    check: ({ config, inputs }) => checkDefault(config, inputs.value),
    codes: {
      state_too_large: {
        title: 'The value is too large to store',
        cause: 'The value that a Previous brick must store for the next run is larger than 16 kB.',
        remedy: 'Select only the part that you need first.',
      },
    },
    summaryPhrase: ({ atFirst, otherwise }) =>
      `compare with the previous run${atFirst === 'default' ? `, starting from ${otherwise}` : ''}`,
    editor: {
      autoWireHints: { aside: ['at', 'first'] },
      subtitle: () => 'From the previous run',
      rows: ({ atFirst, otherwise }) => [
        { label: 'First run', value: { default: otherwise, same: 'current value', nothing: 'nothing' }[atFirst] },
      ],
    },
    execute(context) {
      const { config, inputs, state, remember, explain } = context
      const nowMs = clock(context)
      const { value } = inputs
      if (value === undefined) throw new Fault('input_missing', 'No value arrived at Previous.', { remedy: 'Wire a value to its input.' })
      const storedValue = plainValue(value)
      const size = canonicalJson(storedValue).length
      if (size > MAX_STORED_CHARS)
        throw new Fault('state_too_large', `The value has ${size} characters; ${MAX_STORED_CHARS} are kept at most.`, {
          remedy: 'Select only the part that you need first.',
        })
      remember({ value: storedValue, timeMs: nowMs })
      const last = stateSchema.safeParse(state)
      if (last.success) return { value: last.data.value, at: last.data.timeMs, first: false }
      explain('first run')
      if (config.atFirst === 'nothing') return { first: true }
      return { value: config.atFirst === 'same' ? value : defaultLike(value, config.otherwise), first: true }
    },
  })

/** Returns the default in the shape of the value it replaces. The compiler has checked that it fits the type. */
function defaultLike(value: Value, text: string): Value {
  if (typeof value === 'boolean') return text === 'true'
  if (typeof value === 'number') return Number(text)
  return isPrice(value) ? withAmount(value, text) : text
}

const DEFAULT_VALIDATORS: Partial<Record<WireType['kind'], { fits(text: string): boolean; words: string }>> = {
  decimal: { fits: isDecimal, words: 'a plain number such as 0.5' },
  price: { fits: isDecimal, words: 'a plain number such as 0.5' },
  time: { fits: (text) => /^\d{1,15}$/.test(text), words: 'a time in Unix ms' },
  bool: { fits: (text) => text === 'true' || text === 'false', words: 'true or false' },
  text: { fits: () => true, words: 'text' },
}

function checkDefault({ atFirst, otherwise }: Config, type: WireType | undefined): ConfigIssue[] {
  if (atFirst !== 'default' || !type) return []
  const validator = DEFAULT_VALIDATORS[type.kind]
  if (!validator)
    return [
      {
        code: 'bad_value',
        message: `A value of type ${type.kind} cannot have a default. Output the current value or nothing instead.`,
        path: 'atFirst',
        fix: { title: 'Use the current value', path: 'atFirst', value: 'same' },
      },
    ]
  if (type.kind === 'decimal' && type.scale !== undefined && isDecimal(otherwise) && readDecimal(otherwise).scale > type.scale)
    return [
      { code: 'bad_value', message: `The value has ${type.scale} decimals, but the default ${otherwise} has more.`, path: 'otherwise' },
    ]
  return validator.fits(otherwise)
    ? []
    : [{ code: 'bad_value', message: `“${otherwise}” is not a valid default. Enter ${validator.words}.`, path: 'otherwise' }]
}
