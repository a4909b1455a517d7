/**
 * The comparison of Condition, Switch and Lookup. A value’s declared type decides what it equals, and reads the text that it is compared
 * with. A correction that changes a result needs a new version of all three.
 */
export { isEqual, orderOf } from './compare'
export { type Operand, operandOf, showOperand, withoutOptional } from './operand'
export { checkComparedText, equalsText, findEqualText, findRepeatedTexts, readComparedText } from './text'
