import type { InputTypes } from '../kit'
import { withoutOptional } from '../kit/comparison'
import { checkOperator } from './check'
import { type ConditionConfig, conditionConfig, type Operator } from './config'

const NUMBER_OR_DATE = /^-?[\d.]+(?:$|-\d)/

/** Returns the operators that apply to the value. */
export const fittingOperators = ({ left }: InputTypes): Operator[] =>
  conditionConfig.shape.operator.unwrap().options.filter((operator) => !left || checkOperator(operator, withoutOptional(left)).length === 0)

/** Returns the operator that a user most likely wants for the value. */
export function proposeOperator({ right }: ConditionConfig, inputs: InputTypes): Operator {
  const typed = right?.trim() ?? ''
  if (inputs.left && withoutOptional(inputs.left).kind === 'bool') return inputs.right || typed === 'false' ? 'eq' : 'is_true'
  // “Is above 50” on a text means that the value is read as the wrong type, which “equals 50” would hide.
  return fittingOperators(inputs).includes('gt') || NUMBER_OR_DATE.test(typed) ? 'gt' : 'eq'
}
