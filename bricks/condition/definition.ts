import * as z from 'zod'
import { type ConfigIssue, defineBrick, Fault, type InputTypes, type WireType } from '../kit'
import { checkSs58Literals, ss58Setting } from '../kit/chains/ss58-setting'
import { checkOperands, compareValues, differentUnits, OPERATORS, type Operator } from './compare'

const config = z.object({
  operator: z
    .enum(['is_true', 'is_false', 'eq', 'ne', 'gt', 'gte', 'lt', 'lte'])
    .default('gt')
    .meta({
      title: 'Operator',
      widget: 'select',
      names: Object.fromEntries(Object.entries(OPERATORS).map(([operator, { words }]) => [operator, words])),
    }),
  right: z.string().max(400).default('0').meta({
    title: 'Compare to',
    widget: 'text',
    placeholder: '1000',
    description: 'A number, true or false, text, or a time. Ignored if the “Compared with” input is wired.',
  }),
  ss58: ss58Setting(),
})

type Config = z.output<typeof config>

/**
 * Defines one version of the brick. From version 2 on, all spellings of an address or a `bytes32` symbol are equal, and a wired null is
 * refused.
 */
export const conditionAt = (version: 1 | 2) =>
  defineBrick({
    id: 'condition',
    version,
    kind: 'flow',
    title: 'Condition',
    summary: 'Compares a value and sends the run down one of two branches.',
    keywords: ['if', 'else', 'compare', 'greater', 'less', 'branch', 'filter', 'guard', 'boolean', 'keeper', 'upkeep'],
    icon: 'split',
    needs: [],
    config,
    settingConditions: { right: { operator: ['eq', 'ne', 'gt', 'gte', 'lt', 'lte'] }, ss58: { operator: ['eq', 'ne'] } },
    inputs: {
      left: { title: 'Value', accepts: ['any'] },
      right: { title: 'Compared with', accepts: ['any'], optional: true },
    },
    outputs: { true: 'signal', false: 'signal' },
    check: ({ config, inputs }) => [...checkSettings(config, inputs, version > 1), ...checkAccounts(config, inputs)],
    summaryPhrase: ({ operator, right }) => `if it ${OPERATORS[operator].words}${takesRight(operator) ? ` ${right}` : ''}`,
    editor: {
      searchPresets: [
        { terms: ['greater or equal', 'greater than or equal', '>=', '≥'], settings: { operator: 'gte' } },
        { terms: ['less or equal', 'less than or equal', '<=', '≤'], settings: { operator: 'lte' } },
        { terms: ['greater', 'greater than', 'more than', '>'], settings: { operator: 'gt' } },
        { terms: ['less', 'less than', 'under', '<'], settings: { operator: 'lt' } },
        { terms: ['not equal', '!=', '≠'], settings: { operator: 'ne' } },
        { terms: ['=', '=='], settings: { operator: 'eq' } },
      ],
      subtitle: ({ operator, right }) => `${OPERATORS[operator].words}${takesRight(operator) ? ` ${right}` : ''}`,
      rows: ({ operator, right }) => [{ label: 'When', value: `${OPERATORS[operator].sign}${takesRight(operator) ? ` ${right}` : ''}` }],
    },
    codes: {
      different_units: {
        title: 'Different units are compared',
        cause: 'A Condition compares numbers in different units, such as USD and USDT.',
        remedy: 'Convert one of them first, or ignore the warning if you mean to compare the raw numbers.',
      },
    },
    execute({ config, inputs, inputName, explain }) {
      if (version > 1 && inputs.right === null && takesRight(config.operator))
        throw new Fault('bad_condition', 'The value wired to “Compared with” is null, so there is nothing to compare with.', {
          remedy: 'Check why the brick before this one returned null, or remove the wire to compare with the “Compare to” setting.',
        })
      // Version 1 compares with the setting if the wire carries null, and the setting has no name.
      const nameOf = (port: string) => (port === 'right' && inputs.right === null ? undefined : inputName?.(port))
      const { holds, reason } = compareValues(inputs.left, config.operator, inputs.right ?? config.right, version > 1, nameOf, config.ss58)
      explain(reason)
      return holds ? { true: true } : { false: true }
    },
  })

/** Text, bytes and addresses can spell the same value, so they may be compared with each other. */
const isTextLike = (type: WireType): boolean =>
  type.kind === 'optional' ? isTextLike(type.of) : type.kind === 'text' || type.kind === 'bytes' || type.kind === 'address'

const takesRight = (operator: Operator): boolean => operator !== 'is_true' && operator !== 'is_false'

function checkAccounts({ operator, right, ss58 }: Config, inputs: InputTypes): ConfigIssue[] {
  return (operator === 'eq' || operator === 'ne') && !inputs.right ? checkSs58Literals([['right', right]], ss58, inputs.left) : []
}

function checkSettings({ operator, right }: Config, { left, right: wired }: InputTypes, anySpelling: boolean): ConfigIssue[] {
  if (!left) return []
  if (anySpelling && (operator === 'eq' || operator === 'ne') && wired && isTextLike(left) && isTextLike(wired)) return []
  const message = checkOperands(left, operator, takesRight(operator) ? (wired ?? right) : undefined)
  const units = wired && takesRight(operator) ? differentUnits(left, wired) : undefined
  if (message === undefined && units)
    return [
      {
        code: 'different_units',
        severity: 'warning',
        port: 'right',
        message: `${units[0]} is compared with ${units[1]} without conversion. Add a Convert brick, unless you mean to compare the raw numbers.`,
      },
    ]
  return message === undefined ? [] : [{ code: 'bad_condition', message, path: wired === undefined ? 'right' : 'operator' }]
}
