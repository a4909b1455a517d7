import { type ConfigIssue, type ExecuteContext, Fault, type Value, type WireType, withName } from '../kit'
import { replaceSs58 } from '../kit/chains/accounts'
import { withoutSs58 } from '../kit/chains/ss58-setting'
import { checkComparedText, findEqualText, findRepeatedTexts, operandOf, showOperand } from '../kit/comparison'
import { checkTimeUnits, compileFormula, formulaIssue } from '../kit/formula'
import { OTHERWISE, type SwitchConfig } from './config'
import { matchLiteralSpelling } from './literal-spelling'

type SwitchRun = Pick<ExecuteContext<SwitchConfig, never>, 'config' | 'inputs' | 'inputTypes' | 'inputName'>

const compileCase = (when: string, type: SwitchConfig['type']) => compileFormula(when, { value: type })

/** Returns the branch to take, with an explanation. @throws {Fault} `input_missing`, and those of the comparison and the formulas. */
export function chooseCase({ config, inputs: { value }, inputTypes, inputName }: SwitchRun): { branch: string; reason: string } {
  const { by, cases, ss58 } = config
  if (value === undefined) throw new Fault('input_missing', 'No value arrived at Switch.', { remedy: 'Wire a value to its input.' })
  const operand = operandOf(value, inputTypes?.value)
  const found =
    by === 'value' ? findEqualText(operand, cases, ({ when }) => when, ss58) : cases.find(({ when }) => isTrue(when, config, value))
  const label = withName(inputName?.('value'), showOperand(operand))
  if (found) return { branch: found.name, reason: `${label} matches ${found.name}${by === 'value' ? '' : `: ${found.when}`}` }
  return { branch: OTHERWISE, reason: `${label} matches no case` }
}

function isTrue(when: string, { type, ss58 }: SwitchConfig, input: Value): boolean {
  const formula = ss58 ? replaceSs58(when) : when
  const value = ss58 ? withoutSs58(input) : input
  return compileCase(formula, type).evaluate({ value: type === 'text' ? matchLiteralSpelling(formula, value) : value }) === true
}

/** Reports each case that the input’s type cannot read, and each that an earlier, equal case makes unreachable. */
export function checkValueCases({ cases, ss58 }: SwitchConfig, type: WireType = { kind: 'json' }): ConfigIssue[] {
  const texts = cases.map(({ when }) => when)
  const duplicates = findRepeatedTexts(type, texts, ss58).map(({ at, earlier }): ConfigIssue => {
    const [first, name] = [cases[earlier]?.name, cases[at]?.name]
    const message = `The cases “${first}” and “${name}” match the same value, so “${name}” is never taken. Remove one, or correct its value.`
    return { code: 'duplicate_case', severity: 'warning', path: `cases.${at}.when`, message }
  })
  return [...texts.flatMap((text, at) => checkComparedText(`cases.${at}.when`, type, text, { ss58, code: 'bad_case' })), ...duplicates]
}

/** Reports each formula that is invalid, is not boolean, or mixes a time with a number that has no unit. */
export const checkFormulaCases = ({ type, cases }: SwitchConfig): ConfigIssue[] =>
  cases.flatMap(({ name, when }, at): ConfigIssue[] => {
    const path = `cases.${at}.when`
    try {
      const { result } = compileCase(when, type)
      if (result === 'bool') return checkTimeUnits(path, when, { value: type })
      return [{ code: 'bad_case', message: `The formula of “${name}” returns ${result}, not true or false.`, path }]
    } catch (error) {
      return [formulaIssue(error, when, path)]
    }
  })
