import { isDecimal } from '../kit'
import type { Comparison, ValueTest } from '../kit/definition/comparison'
import type { SwitchConfig } from './config'

const OPERATORS: Readonly<Record<string, Comparison['operator']>> = { '==': 'eq', '>': 'gt', '>=': 'gte', '<': 'lt', '<=': 'lte' }
const PLAIN_FORMULA = /^value\s*(==|[<>]=?)\s*(\S+)$/

/** Returns the numbers for which each case is taken. Of formulas, only a plain comparison such as `value > 50` is understood. */
export function valueTestOf({ by, cases }: SwitchConfig): ValueTest {
  const comparisons = cases.flatMap(({ name, when }): Comparison[] => {
    const [, sign = '', amount] = PLAIN_FORMULA.exec(by === 'value' ? `value == ${when.trim()}` : when.trim()) ?? []
    const operator = OPERATORS[sign]
    return operator && isDecimal(amount) ? [{ operator, amount, signal: name }] : []
  })
  return { input: 'value', comparisons }
}
