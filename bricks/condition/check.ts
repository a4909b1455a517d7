import type { ConfigIssue, InputTypes, WireType } from '../kit'
import { checkComparedText, withoutOptional } from '../kit/comparison'
import { checkTypedText } from '../kit/typed-text'
import { type ConditionConfig, isOrder, type Operator, takesRight } from './config'

const isAmount = ({ kind }: WireType): boolean => kind === 'decimal' || kind === 'price'

/** Text, bytes and addresses can spell the same value, so they may be compared with each other. */
const isTextLike = (type: WireType): boolean => ['text', 'bytes', 'address'].includes(withoutOptional(type).kind)

const badCondition = (path: string, message: string): ConfigIssue[] => [{ code: 'bad_condition', path, message }]

export const ENTER_VALUE = 'Enter the value to compare with.'

/** Reports that the value to compare with is neither entered nor wired. A field cannot show the empty text, so a fix offers it. */
export function checkEntered({ operator, right }: ConditionConfig, inputs: InputTypes): ConfigIssue[] | undefined {
  if (right !== null || inputs.right || !takesRight(operator)) return undefined
  const mayBeEmpty = !isOrder(operator) && inputs.left !== undefined && ['text', 'json'].includes(withoutOptional(inputs.left).kind)
  const fix = { title: 'Compare with the empty text', path: 'right', value: '' }
  return [{ code: 'setting_missing', path: 'right', message: ENTER_VALUE, ...(mayBeEmpty && { fix }) }]
}

/** Reports an operator that does not apply to the value, and another side that the value’s type cannot read. */
export function checkCondition(config: ConditionConfig, inputs: InputTypes): ConfigIssue[] {
  const { operator, ss58 } = config
  const right = config.right ?? ''
  if (!inputs.left) return []
  const left = withoutOptional(inputs.left)
  const misfits = checkOperator(operator, left)
  if (misfits.length > 0 || !takesRight(operator)) return misfits
  if (inputs.right) return checkWires(left, withoutOptional(inputs.right))

  const issues = checkComparedText('right', isOrder(operator) ? left : inputs.left, right, { ss58, code: 'bad_condition' })
  const isNumberBesideDate = issues.length > 0 && left.kind === 'decimal' && checkTypedText('right', { kind: 'time' }, right).length === 0
  return isNumberBesideDate ? [needsTimeUnit('left')] : issues
}

/** Reports an operator that does not apply to a type. */
export function checkOperator(operator: Operator, left: WireType): ConfigIssue[] {
  if (!takesRight(operator)) {
    if (left.kind === 'bool' || left.kind === 'json') return []
    return badCondition('operator', `A ${left.kind} value cannot be true or false. Choose an operator that compares it with another value.`)
  }
  const hasOrder = isAmount(left) || left.kind === 'time' || left.kind === 'json'
  if (isOrder(operator) && !hasOrder)
    return badCondition('operator', `A ${left.kind} value cannot be ordered. Use “equals” or “differs from”.`)
  return []
}

function checkWires(left: WireType, right: WireType): ConfigIssue[] {
  if (isAmount(left) && isAmount(right)) return checkUnits(left, right)
  if (left.kind === right.kind || left.kind === 'json' || right.kind === 'json' || (isTextLike(left) && isTextLike(right))) return []
  if (left.kind === 'time' && right.kind === 'decimal') return [needsTimeUnit('right')]
  if (left.kind === 'decimal' && right.kind === 'time') return [needsTimeUnit('left')]
  return badCondition('operator', `A ${left.kind} cannot be compared with a ${right.kind}.`)
}

const needsTimeUnit = (port: 'left' | 'right'): ConfigIssue => ({
  code: 'bad_condition',
  port,
  wants: 'time',
  message: 'A time cannot be compared with a number, which could be Unix seconds or milliseconds. Read the number with a Time brick first.',
})

/** Warns if the units of both sides are known and differ, as USD and USDT do. */
function checkUnits(left: WireType, right: WireType): ConfigIssue[] {
  const [a, b] = [unitOf(left), unitOf(right)]
  if (a === undefined || b === undefined || a === b) return []
  const message = `${a} is compared with ${b} without conversion. Add a Convert brick, unless you mean to compare the raw numbers.`
  return [{ code: 'different_units', severity: 'warning', port: 'right', message }]
}

function unitOf(type: WireType): string | undefined {
  if (type.kind === 'price') return type.quote
  return type.kind === 'decimal' ? type.unit : undefined
}
