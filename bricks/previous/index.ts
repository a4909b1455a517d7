import * as z from 'zod'
import { canonicalJson, defineBrick, Fault, formatType, plainValue, type Value } from '../kit'
import { eventTimeMs } from '../kit/time/event-time'
import { checkDefault, readDefault } from './default-value'
import { migrate } from './migrate'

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
    description: 'A number, text, a time, or true or false.',
  }),
})

const stateSchema = z.object({ value: z.custom<Value>((value) => value !== undefined), timeMs: z.int() })
/** The size limit of the value stored for the next run, in characters of canonical JSON. */
const MAX_STORED_CHARS = 16_384

export default defineBrick({
  id: 'previous',
  version: 3,
  migrate,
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
  state: {
    delaysValue: true,
    storesSpelling: ({ value }) => !['decimal', 'price', 'time', 'bool'].includes(value?.kind ?? ''),
  },
  check: ({ config, inputs }) => (config.atFirst === 'default' && inputs.value ? checkDefault(config.otherwise, inputs.value) : []),
  codes: {
    state_too_large: {
      title: 'The value is too large to store',
      cause: 'The value that a Previous brick must store for the next run is larger than 16 kB.',
      remedy: 'Select only the part that you need first.',
    },
  },
  summaryPhrase: ({ atFirst, otherwise }) => `compare with the previous run${atFirst === 'default' ? `, starting from ${otherwise}` : ''}`,
  editor: {
    autoWireHints: { aside: ['at', 'first'] },
    subtitle: () => 'From the previous run',
    rows: ({ atFirst, otherwise }) => [
      { label: 'First run', value: { default: otherwise, same: 'current value', nothing: 'nothing' }[atFirst] },
    ],
  },
  execute(context) {
    const { config, inputs, inputTypes, state, remember, explain } = context
    const nowMs = eventTimeMs(context)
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
    return { value: config.atFirst === 'same' ? value : readDefault(config.otherwise, value, inputTypes?.value), first: true }
  },
})
