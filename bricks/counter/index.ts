import * as z from 'zod'
import {
  add,
  amountOf,
  compareDecimals,
  decimalSetting,
  defineBrick,
  Fault,
  type InputPort,
  isDecimal,
  readDecimal,
  writeDecimal,
} from '../kit'
import { computedType } from '../kit/numbers/amounts'

const config = z.object({
  count: z
    .enum(['runs', 'sum'])
    .default('runs')
    .meta({ title: 'Count', widget: 'select', description: 'Count runs, or sum the input values.' }),
  startOverAt: decimalSetting().default('0').meta({
    title: 'Reset at',
    widget: 'number',
    description: 'At or above this total, “reached” fires and the next run starts from 0. Set 0 to never reset.',
  }),
})

const stateSchema = z.object({ total: z.string().refine(isDecimal) })
const ZERO = readDecimal('0')

export default defineBrick({
  id: 'counter',
  version: 1,
  kind: 'state',
  title: 'Counter',
  summary: 'Counts runs, or keeps a running total of a value across runs.',
  keywords: ['count', 'sum', 'total', 'increment', 'accumulate', 'sequence'],
  icon: 'hash',
  needs: [],
  config,
  inputs: ({ count }): Record<string, InputPort> => ({
    ...(count === 'sum' ? { value: { title: 'Value', accepts: ['decimal'] } } : {}),
    reset: { title: 'Reset', accepts: ['signal'], optional: true, absent: 'omit' },
  }),
  outputs: ({ config, inputs }) => ({ value: config.count === 'sum' ? computedType(inputs.value) : 'decimal', reached: 'signal' }),
  stateful: true,
  state: { acceptsLateRuns: (inputs) => !inputs.includes('reset') },
  summaryPhrase: ({ count, startOverAt }) =>
    `${count === 'runs' ? 'count the runs' : 'sum the values'}${startOverAt === '0' ? '' : `, resetting at ${startOverAt}`}`,
  editor: {
    autoWireHints: { aside: ['reached'] },
    subtitle: ({ count }) => (count === 'runs' ? 'Runs' : 'Sum'),
    rows: ({ startOverAt }) => [{ label: 'Reset at', value: startOverAt === '0' ? 'never' : startOverAt, unlessDefault: 'startOverAt' }],
  },
  execute({ config, inputs, state, remember, explain }) {
    const step = config.count === 'runs' ? '1' : amountOf(inputs.value)
    if (step === undefined) throw new Fault('input_missing', 'No number arrived at Counter.', { remedy: 'Wire a decimal to it.' })
    const stored = stateSchema.safeParse(state)
    const before = stored.success && inputs.reset !== true ? readDecimal(stored.data.total) : ZERO
    const total = add(before, readDecimal(step))
    const limit = readDecimal(config.startOverAt)
    const reached = limit.coefficient !== 0n && compareDecimals(total, limit) >= 0
    const value = writeDecimal(total)
    remember({ total: reached ? '0' : value })
    explain(`${inputs.reset === true ? 'reset, then ' : ''}counted ${value}${reached ? ', and resets' : ''}`)
    return reached ? { value, reached } : { value }
  },
})
