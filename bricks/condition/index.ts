import { defineBrick, Fault } from '../kit'
import { checkCondition, checkEntered, ENTER_VALUE } from './check'
import { type ConditionConfig, conditionConfig, OPERATORS, takesRight } from './config'
import { decide } from './decide'
import { describeDecision } from './describe-decision'
import { fittingOperators, proposeOperator } from './fit-operator'
import { migrate } from './migrate'
import { valueTestOf } from './value-test'

/** Writes the comparison, such as “is above 50”. */
function describe({ operator, right }: ConditionConfig): string {
  const comparison = OPERATORS[operator].words
  if (!takesRight(operator)) return comparison
  return `${comparison} ${right === '' ? '“”' : (right ?? '…')}`
}

export default defineBrick({
  id: 'condition',
  version: 3,
  kind: 'flow',
  title: 'Condition',
  summary: 'Compares a value and sends the run down one of two branches.',
  keywords: [
    'if',
    'threshold',
    'above',
    'below',
    'crosses',
    'goes above',
    'goes below',
    'becomes true',
    'else',
    'compare',
    'greater',
    'less',
    'branch',
    'filter',
    'guard',
    'boolean',
    'keeper',
    'upkeep',
  ],
  icon: 'split',
  needs: [],
  config: conditionConfig,
  settingConditions: { right: { operator: ['eq', 'ne', 'gt', 'gte', 'lt', 'lte'] }, ss58: { operator: ['eq', 'ne'] } },
  inputs: {
    left: { title: 'Value', accepts: ['any'], listsAreJson: true },
    right: { title: 'Compared with', accepts: ['any'], optional: true, setting: 'right', listsAreJson: true },
  },
  outputs: { true: 'signal', false: 'signal' },
  flow: {
    // Null is a missing value, unless the Condition asks for null.
    condition: { lacksValue: ({ right }, { left }) => left === null && right?.trim() !== 'null' },
    testsValue: valueTestOf,
  },
  check: ({ config, inputs }) => checkEntered(config, inputs) ?? checkCondition(config, inputs),
  migrate,
  summaryPhrase: (config) => `if it ${describe(config)}`,
  editor: {
    describeDecision,
    searchPresets: [
      { terms: ['greater or equal', 'greater than or equal', '>=', '≥'], settings: { operator: 'gte' } },
      { terms: ['less or equal', 'less than or equal', '<=', '≤'], settings: { operator: 'lte' } },
      { terms: ['greater', 'greater than', 'more than', '>'], settings: { operator: 'gt' } },
      { terms: ['less', 'less than', 'under', '<'], settings: { operator: 'lt' } },
      { terms: ['not equal', '!=', '≠'], settings: { operator: 'ne' } },
      { terms: ['=', '=='], settings: { operator: 'eq' } },
    ],
    initialSettings: { right: null },
    fittingOptions: (inputs) => ({ operator: fittingOperators(inputs) }),
    proposedOptions: (config, inputs) => ({ operator: proposeOperator(config, inputs) }),
    ignoredInputs: ({ operator }) => (takesRight(operator) ? [] : ['right']),
    describeMissing: () => ENTER_VALUE,
    subtitle: describe,
  },
  codes: {
    different_units: {
      title: 'Different units are compared',
      cause: 'A Condition compares numbers in different units, such as USD and USDT.',
      remedy: 'Convert one of them first, or ignore the warning if you mean to compare the raw numbers.',
    },
  },
  execute(context) {
    const { config, inputs, inputTypes, inputName } = context
    if (config.right === null && inputs.right === undefined && takesRight(config.operator))
      throw new Fault('bad_condition', 'There is no value to compare with.', { remedy: ENTER_VALUE })
    const { holds, reason } = decide({ config, inputs, inputTypes, inputName })
    context.explain(reason)
    return holds ? { true: true } : { false: true }
  },
})
