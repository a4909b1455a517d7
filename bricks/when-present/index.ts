import * as z from 'zod'
import { defineBrick, formatType, type InputPort, withoutOption } from '../kit'

const VALUE: InputPort = { title: 'Value', accepts: ['any'] }

export default defineBrick({
  id: 'when-present',
  version: 1,
  kind: 'flow',
  title: 'When present',
  summary: 'Continues only if a value is not null, and skips the run until then.',
  keywords: ['null', 'missing', 'optional', 'wait', 'until', 'finished', 'only when'],
  icon: 'filter',
  needs: [],
  config: z.object({
    waitFor: z.enum(['value', 'condition']).default('value').meta({
      title: 'Wait for',
      widget: 'select',
      description: '“condition” adds an input, and passes the value on only while that input is not null.',
    }),
    reason: z.string().trim().min(1).max(200).default('The value is not available yet.').meta({
      title: 'Reason',
      widget: 'text',
      placeholder: 'The match has not finished.',
      description: 'Shown on the page of a skipped run.',
    }),
  }),
  inputs: ({ waitFor }) =>
    waitFor === 'value' ? { value: VALUE } : { value: { ...VALUE, absent: 'omit' }, condition: { title: 'Condition', accepts: ['any'] } },
  outputs({ inputs }) {
    const type = withoutOption(inputs.value)
    return { value: type ? formatType(type) : 'json' }
  },
  flow: {
    suspendsHeartbeat: true,
    passesValue: () => true,
    awaitedInput: ({ waitFor }) => waitFor,
  },
  summaryPhrase: ({ waitFor }) => (waitFor === 'value' ? 'continue if there is a value' : 'continue if the condition is met'),
  editor: {
    subtitle: () => 'Skips while null',
    rows: ({ reason }) => [{ label: 'Reason', value: reason }],
  },
  execute({ config, inputs, explain }) {
    const { value = null } = inputs
    if (inputs[config.waitFor] === null) explain(config.reason)
    else if (value !== null) return { value }
    else explain('The condition is met, but no value arrived.')
    return {}
  },
})
