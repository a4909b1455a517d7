import * as z from 'zod'
import { type ConfigIssue, defineBrick, Fault, type InputTypes, type WireType } from '../kit'
import { checkOperands, compareValues, differentUnits, OPERATORS, type Operator } from './compare'

const config = z.object({
  operator: z.enum(['is_true', 'is_false', 'eq', 'ne', 'gt', 'gte', 'lt', 'lte']).default('gt').meta({ title: 'Is', widget: 'select' }),
  right: z.string().max(400).default('0').meta({
    title: 'Than',
    widget: 'text',
    placeholder: '1000',
    description: 'A number, true or false, text, or a time. A wire to “right” takes its place.',
  }),
})

type Config = z.output<typeof config>

/** The brick at a version. From version 2 on, all spellings of an address or a `bytes32` symbol are equal, and a wired null is refused. */
export const conditionAt = (version: 1 | 2) =>
  defineBrick({
    id: 'condition',
    version,
    kind: 'flow',
    title: 'Condition',
    summary: 'Compares a value and sends the run down one of two branches.',
    keywords: ['if', 'else', 'compare', 'greater', 'less', 'branch'],
    icon: 'split',
    needs: [],
    config,
    inputs: {
      left: { title: 'Value', accepts: ['any'] },
      right: { title: 'Compared with', accepts: ['any'], optional: true },
    },
    outputs: { true: 'signal', false: 'signal' },
    check: ({ config, inputs }) => checkSettings(config, inputs, version > 1),
    words: ({ operator, right }) => `if it ${OPERATORS[operator].words}${takesRight(operator) ? ` ${right}` : ''}`,
    subtitle: ({ operator, right }) => `${OPERATORS[operator].words}${takesRight(operator) ? ` ${right}` : ''}`,
    rows: ({ operator, right }) => [{ label: 'When', value: `${OPERATORS[operator].sign}${takesRight(operator) ? ` ${right}` : ''}` }],
    codes: {
      different_units: {
        title: 'Two units are compared',
        cause: 'A Condition compares numbers that count different things, such as USD and USDT.',
        remedy: 'Convert one of them first. If you mean to compare the bare numbers, go on.',
      },
    },
    execute({ config, inputs, explain }) {
      if (version > 1 && inputs.right === null && takesRight(config.operator))
        throw new Fault('bad_condition', 'The value wired to “Compared with” is null, so there is nothing to compare with.', {
          remedy: 'Check why the brick before this one returned null, or remove the wire to compare with the “Than” setting.',
        })
      const { holds, reason } = compareValues(inputs.left, config.operator, inputs.right ?? config.right, version > 1)
      explain(reason)
      return holds ? { true: true } : { false: true }
    },
  })

/** Text, bytes and addresses can spell the same value, so they may be compared with each other. */
const isSpelled = (type: WireType): boolean =>
  type.kind === 'optional' ? isSpelled(type.of) : type.kind === 'text' || type.kind === 'bytes' || type.kind === 'address'

const takesRight = (operator: Operator): boolean => operator !== 'is_true' && operator !== 'is_false'

function checkSettings({ operator, right }: Config, { left, right: wired }: InputTypes, anySpelling: boolean): ConfigIssue[] {
  if (!left) return []
  if (anySpelling && (operator === 'eq' || operator === 'ne') && wired && isSpelled(left) && isSpelled(wired)) return []
  const message = checkOperands(left, operator, takesRight(operator) ? (wired ?? right) : undefined)
  const units = wired && takesRight(operator) ? differentUnits(left, wired) : undefined
  if (message === undefined && units)
    return [
      {
        code: 'different_units',
        severity: 'warning',
        port: 'right',
        message: `${units[0]} is compared with ${units[1]}, number with number. Put a Convert brick between, unless that is what you mean.`,
      },
    ]
  return message === undefined ? [] : [{ code: 'bad_condition', message, path: wired === undefined ? 'right' : 'operator' }]
}
