import { defineBrick } from '../kit'
import { checkCondition } from './check'
import { conditionConfig, OPERATORS, takesRight } from './config'
import { decide } from './decide'
import { describeDecision } from './describe-decision'
import { conditionFlow } from './flow'
import { valueTestOf } from './value-test'

export const condition = defineBrick({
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
  flow: { ...conditionFlow, testsValue: valueTestOf },
  check: ({ config, inputs }) => checkCondition(config, inputs),
  summaryPhrase: ({ operator, right }) => `if it ${OPERATORS[operator].words}${takesRight(operator) ? ` ${right}` : ''}`,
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
  execute(context) {
    const { holds, reason } = decide(context)
    context.explain(reason)
    return holds ? { true: true } : { false: true }
  },
})
