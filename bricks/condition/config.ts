import * as z from 'zod'
import { ss58Setting } from '../kit/chains/ss58-setting'

/** A comparison’s name in a graph file. */
export type Operator = 'is_true' | 'is_false' | 'eq' | 'ne' | 'gt' | 'gte' | 'lt' | 'lte'

/** Each comparison’s wording and symbol, and the opposite that is shown when it does not hold. */
export const OPERATORS: Readonly<Record<Operator, { words: string; sign: string; opposite: string }>> = {
  is_true: { words: 'is true', sign: 'is true', opposite: 'is not true' },
  is_false: { words: 'is false', sign: 'is false', opposite: 'is not false' },
  eq: { words: 'equals', sign: '=', opposite: '≠' },
  ne: { words: 'differs from', sign: '≠', opposite: '=' },
  gt: { words: 'is above', sign: '>', opposite: '≤' },
  gte: { words: 'is at least', sign: '≥', opposite: '<' },
  lt: { words: 'is below', sign: '<', opposite: '≥' },
  lte: { words: 'is at most', sign: '≤', opposite: '>' },
}

export const isOrder = (operator: Operator): boolean => ['gt', 'gte', 'lt', 'lte'].includes(operator)

export const takesRight = (operator: Operator): boolean => operator !== 'is_true' && operator !== 'is_false'

export const conditionConfig = z.object({
  operator: z
    .enum(['is_true', 'is_false', 'eq', 'ne', 'gt', 'gte', 'lt', 'lte'])
    .default('gt')
    .meta({
      title: 'Operator',
      widget: 'select',
      names: Object.fromEntries(Object.entries(OPERATORS).map(([operator, { words }]) => [operator, words])),
    }),
  // Null says that the value has not been entered yet. The empty text cannot say so, because it is a value.
  right: z.string().max(400).nullable().default('0').meta({
    title: 'Compared with',
    widget: 'text',
    placeholder: 'A number, text or date',
    description:
      'Type a value of the same type, or connect the input “Compared with”. To act only when the value crosses it, choose “How often?” at the call or message.',
  }),
  ss58: ss58Setting(),
})

export type ConditionConfig = z.output<typeof conditionConfig>
