import { type Migrate, withoutOption } from '../kit'
import { migrateFormula } from '../kit/formula/migrate'
import { listConfig, usesFormula } from './config'
import { formulaInputs } from './typed-settings'

const SPELLINGS = 'Two spellings of one address or bytes32 symbol now count as the same item.'

/**
 * Version 1 summed and filtered an empty list, and compared text letter by letter. Up to version 2, a time in a formula was a number of
 * milliseconds. Fill values and Unix seconds, which gave wrong results, are now refused.
 */
export const migrate: Migrate = ({ version, settings: stored, inputs }) => {
  const { data: config } = listConfig.safeParse(stored)
  if (!config) return { verdict: 'same', settings: stored }
  const { operation, items, formula } = config
  const tookEmptyList = version === 1 && (operation === 'sum' || operation === 'filter')
  const settings = tookEmptyList ? { ...stored, minItems: 0 } : stored

  if (usesFormula(config) && items === 'time') {
    const { expression, ...verdict } = migrateFormula(formula, formulaInputs(items))
    return { ...verdict, settings: expression === formula ? settings : { ...settings, formula: expression } }
  }
  const list = withoutOption(inputs.value)
  const hasOneSpelling = list?.kind === 'list' && ['decimal', 'price', 'bool', 'time', 'address'].includes(list.of.kind)
  const mayHoldText = items === 'text' || (items === 'any' && !hasOneSpelling)
  const comparesItems = operation === 'unique' || operation === 'mode' || (usesFormula(config) && /["']/.test(formula))
  return version === 1 && mayHoldText && comparesItems
    ? { verdict: 'corrected', change: SPELLINGS, settings }
    : { verdict: 'same', settings }
}
