import { isDecimal } from '../kit'
import type { ValueTest } from '../kit/definition/comparison'
import type { ConditionConfig } from './config'

const OPPOSITES = { eq: 'ne', ne: 'eq', gt: 'lte', gte: 'lt', lt: 'gte', lte: 'gt' } as const

/** Returns the numbers for which each branch is taken. A wire at “Compared with” replaces the number in the settings. */
export function valueTestOf({ operator, right }: ConditionConfig, wiredInputs: readonly string[]): ValueTest {
  const amount = right?.trim() ?? ''
  const isUnary = operator === 'is_true' || operator === 'is_false'
  if (isUnary || wiredInputs.includes('right') || !isDecimal(amount)) return { input: 'left', comparisons: [] }
  return {
    input: 'left',
    comparisons: [
      { operator, amount, signal: 'true' },
      { operator: OPPOSITES[operator], amount, signal: 'false' },
    ],
  }
}
