import type { Decision } from '../kit/definition/editor'
import { OPERATORS, type Operator } from './config'

const NEGATIONS = { eq: 'does not equal', ne: 'equals', gt: 'is not above', gte: 'is below', lt: 'is not below', lte: 'is above' }

/** Says what a run found, such as “12.4 is not above 50”. */
export function describeDecision({
  config,
  outputs,
  showInput,
  nameInput,
  hasSeveralValues,
  showTyped,
}: Decision<{ operator: Operator; right: string | null }>): string {
  const { operator, right } = config
  if (operator === 'is_true' || operator === 'is_false') return `${nameInput('left') ?? 'the value'} is ${showInput('left')}`
  const relation = outputs.true ? OPERATORS[operator].words : NEGATIONS[operator]
  function show(port: string) {
    const name = hasSeveralValues && nameInput(port)
    return name ? `${name} (${showInput(port)})` : showInput(port)
  }
  return `${show('left')} ${relation} ${show('right') ?? showTyped('left', right ?? '')}`
}
