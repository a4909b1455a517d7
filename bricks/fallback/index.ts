import * as z from 'zod'
import { type ConfigIssue, defineBrick, durationSetting, formatDuration, formatType, type InputPort, type InputTypes } from '../kit'
import { commonType } from '../kit/types/common-type'
import { firstThatWorks } from './first-that-works'

const config = z.object({
  count: z.int().min(2).max(8).default(2).meta({ title: 'Inputs', widget: 'number', description: 'They are tried in order.' }),
  maxAgeMs: durationSetting(0, 31_536_000_000).default(0).meta({
    title: 'Max age',
    widget: 'duration',
    unit: 'ms',
    description: 'For prices: an older price is skipped as stale. 0 accepts any age.',
  }),
})

type Config = z.output<typeof config>

const NTH = ['First', 'Second', 'Third', 'Fourth', 'Fifth', 'Sixth', 'Seventh', 'Eighth'] as const

export default defineBrick({
  id: 'fallback',
  version: 1,
  kind: 'transform',
  data: {
    itemUse: () => 'passes',
    decimalShift: () => ({ places: 0 }),
  },
  title: 'Fallback',
  summary: 'Outputs the first input that succeeds, and reports which one it used and why.',
  keywords: ['error', 'default', 'backup', 'retry', 'failover', 'stale'],
  icon: 'layers',
  needs: [],
  config,
  inputs: ({ count }) =>
    Object.fromEntries(
      Array.from({ length: count }, (_, at): [string, InputPort] => [
        `value${at + 1}`,
        { title: `${NTH[at]} choice`, accepts: ['any'], absent: 'omit' },
      ]),
    ),
  outputs: ({ inputs }) => ({ value: typeOf(inputs), used: 'text' }),
  check: ({ config, inputs }) => checkInputs(config, inputs),
  source: { redundancy: () => ({ minSources: 1 }) },
  codes: {
    no_input_works: {
      title: 'No input works',
      cause: 'Every input of a Fallback failed, was missing, or had a stale price.',
      remedy: 'The message gives the cause for each input. Fix one of them, or add another.',
    },
  },
  summaryPhrase: ({ count, maxAgeMs }) =>
    `take the first of ${count} that works${maxAgeMs > 0 ? `, not older than ${formatDuration(maxAgeMs)}` : ''}`,
  editor: {
    autoWireHints: { aside: ['used'] },
    subtitle: ({ count }) => `First of ${count} that works`,
    rows: ({ maxAgeMs }) => (maxAgeMs > 0 ? [{ label: 'Max age', value: formatDuration(maxAgeMs) }] : []),
  },
  execute({ config, inputs, failures, nowMs, explain, note }) {
    const { outputs, reason } = firstThatWorks(config, inputs, failures, nowMs, note)
    explain(reason)
    return outputs
  },
})

/** Missing values are skipped, so the output’s type is never optional. */
const typesOf = ({ run: _run, ...values }: InputTypes) => Object.values(values).map((type) => (type.kind === 'optional' ? type.of : type))

function typeOf(inputs: InputTypes): string {
  const types = typesOf(inputs)
  const type = commonType(types) ?? types[0]
  return type ? formatType(type) : 'json'
}

function checkInputs({ maxAgeMs }: Config, inputs: InputTypes): ConfigIssue[] {
  const types = typesOf(inputs)
  if (types.length > 0 && !commonType(types))
    return [
      {
        code: 'type_mismatch',
        message: `The inputs have different types: ${[...new Set(types.map(formatType))].join(' and ')}. Convert them to one type.`,
      },
    ]
  if (maxAgeMs === 0 || types.every(({ kind }) => kind === 'price')) return []
  return [
    {
      code: 'type_mismatch',
      message: '“Max age” applies only to prices, and one of the inputs is not a price.',
      path: 'maxAgeMs',
      fix: { title: 'Accept any age', path: 'maxAgeMs', value: 0 },
    },
  ]
}
