import * as z from 'zod'
import { type ConfigIssue, defineBrick, type InputPort, type InputTypes, type OutputTypes } from '../kit'
import { mergeInputs } from './merge-inputs'
import { checkInputs, mergedType } from './merged-type'

const config = z.object({
  give: z.enum(['first', 'list', 'record', 'signal']).default('first').meta({
    title: 'Output',
    widget: 'select',
    description: 'The first available value, all available values as a list or a record, or a signal when any input signal fires.',
  }),
  count: z.int().min(2).max(8).default(2).meta({ title: 'Inputs', widget: 'number' }),
})

type Config = z.output<typeof config>

const DESCRIPTIONS: Readonly<Record<Config['give'], (count: number) => string>> = {
  first: (count) => `take the first available of ${count} values`,
  list: (count) => `combine up to ${count} values into a list`,
  record: (count) => `combine up to ${count} values into a record`,
  signal: (count) => `continue when any of ${count} signals fires`,
}

export default defineBrick({
  id: 'merge',
  version: 1,
  kind: 'transform',
  title: 'Merge',
  summary: 'Joins branches, and outputs the first available value or all of them.',
  keywords: ['combine', 'coalesce', 'fan in'],
  icon: 'git-merge',
  needs: [],
  config,
  inputs: ({ count, give }) =>
    Object.fromEntries(
      Array.from({ length: count }, (_, at): [string, InputPort] => [
        `value${at + 1}`,
        { title: `Value ${at + 1}`, accepts: [give === 'signal' ? 'signal' : 'any'], absent: 'omit' },
      ]),
    ),
  outputs: ({ config, inputs }): OutputTypes => ({ value: mergedType(config.give, valuesOf(inputs)) }),
  check: ({ config, inputs }): ConfigIssue[] => checkInputs(config.give, valuesOf(inputs)),
  source: { redundancy: ({ give }) => (give === 'first' ? { minSources: 1 } : {}) },
  data: {
    keepsWhole: () => true,
    fullListLength: ({ give, count }) => (give === 'list' ? count : undefined),
  },
  codes: {
    partial_total: {
      title: 'A total may be missing a branch',
      cause: 'Merge omits a failed branch from its list, so the sum of that list would be too low without any error.',
      remedy: 'Set “Minimum items” of the List brick to the number of branches, or lower if some branches are optional.',
    },
    nothing_arrived: {
      title: 'No branch produced a value',
      cause: 'Every branch that leads to the Merge failed or was not taken, and at least one failed.',
      remedy: 'Fix the bricks before the Merge. The message lists their errors.',
    },
  },
  summaryPhrase: ({ give, count }) => DESCRIPTIONS[give](count),
  editor: {
    subtitle: ({ give }) => (give === 'first' ? 'First available' : give === 'signal' ? 'Any signal' : `All, as a ${give}`),
  },
  execute({ config, inputs, failures, explain }) {
    const { outputs, reason } = mergeInputs(config, inputs, failures)
    explain(reason)
    return outputs
  },
})

/** The types at the numbered ports, without the `run` signal. */
const valuesOf = ({ run: _run, ...values }: InputTypes): InputTypes => values
