import { type ExecuteContext, Fault, withName } from '../kit'
import { equalsText, isEqual, type Operand, operandOf, orderOf, readComparedText, showOperand } from '../kit/comparison'
import { type ConditionConfig, OPERATORS } from './config'
import { shortenSides } from './shorten-sides'

type ConditionRun = Pick<ExecuteContext<ConditionConfig, never>, 'config' | 'inputs' | 'inputTypes' | 'inputName'>

const ORDER_TESTS = {
  gt: (order: number) => order > 0,
  gte: (order: number) => order >= 0,
  lt: (order: number) => order < 0,
  lte: (order: number) => order <= 0,
}

/**
 * Returns whether the comparison holds, and states what is true of the two sides, such as `price (2900) ≤ 3000` or `upkeepNeeded = false`.
 * @throws {Fault} `bad_condition`, `input_missing`, and those of the comparison.
 */
export function decide({ config, inputs, inputTypes, inputName }: ConditionRun): { holds: boolean; reason: string } {
  const { operator, ss58 } = config
  if (inputs.left === undefined) throw new Fault('input_missing', 'No value arrived at Condition.', { remedy: 'Wire a value to “Value”.' })
  const left = operandOf(inputs.left, inputTypes?.left)
  if (operator === 'is_true' || operator === 'is_false') {
    const truth = truthOf(left)
    return { holds: truth === (operator === 'is_true'), reason: `${inputName?.('left') ?? 'value'} = ${truth}` }
  }
  if (inputs.right === null)
    throw new Fault('bad_condition', 'The value wired to “Compared with” is null, so there is nothing to compare with.', {
      remedy: 'Check why the brick before this one returned null, or remove the wire and type a value instead.',
    })

  const text = config.right ?? ''
  const isTyped = inputs.right === undefined
  const right = inputs.right === undefined ? readComparedText(left.type, text, ss58) : operandOf(inputs.right, inputTypes?.right)
  const areEqual = () => (isTyped ? equalsText(left, text, ss58) : isEqual(left, right, ss58))
  const holds =
    operator === 'eq' || operator === 'ne' ? areEqual() === (operator === 'eq') : ORDER_TESTS[operator](requireOrder(left, right))

  const [shownLeft, shownRight] = shortenSides(left.value, right.value) ?? [showOperand(left), showOperand(right)]
  const { sign, opposite } = OPERATORS[operator]
  return {
    holds,
    reason: `${withName(inputName?.('left'), shownLeft)} ${holds ? sign : opposite} ${withName(inputName?.('right'), shownRight)}`,
  }
}

/** Reads a value as a boolean. A value that is neither must not take a branch, because either one could be the dangerous one. */
function truthOf(operand: Operand): boolean {
  if (typeof operand.value === 'boolean') return operand.value
  for (const value of [true, false]) if (isEqual(operand, { type: { kind: 'bool' }, value })) return value
  throw new Fault('bad_condition', `“${showOperand(operand)}” is neither true nor false.`, {
    remedy: 'Select a field that holds true or false, or compare the value with “equals”.',
  })
}

function requireOrder(left: Operand, right: Operand): number {
  const order = orderOf(left, right)
  if (order !== undefined) return order
  throw new Fault('bad_condition', `${showOperand(left)} and ${showOperand(right)} have no order.`, {
    remedy: 'Compare numbers or times, or use “equals”.',
  })
}
