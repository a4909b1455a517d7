import { parseType, type Value, type WireType } from '../kit'
import { type CompiledFormula, compileFormula } from '../kit/formula'
import { readTypedText } from '../kit/typed-text'
import type { ListConfig } from './config'

/** The names that a formula over items may use. */
export const formulaInputs = (items: ListConfig['items']): Record<string, string> => ({ item: items, index: 'decimal' })

export const compileItemFormula = ({ formula, items }: ListConfig): CompiledFormula => compileFormula(formula, formulaInputs(items))

/** The type that “Value if empty” is written in. */
export function emptyValueType({ operation, items }: ListConfig): WireType {
  if (operation === 'count') return { kind: 'decimal' }
  return parseType(items === 'any' ? 'json' : items)
}

/** Parses “Value if empty” as the type of the result. @throws {Fault} `bad_value`, `time_unit`. */
export const readEmptyValue = (config: ListConfig): Value => readTypedText(emptyValueType(config), config.emptyValue ?? '')
