import { type ConfigIssue, compareDecimals, formatType, parseType, readDecimal, refuseValue, type WireType } from '../kit'
import { replaceSs58 } from '../kit/chains/accounts'
import { ACCEPT_SS58 } from '../kit/chains/ss58-setting'
import { checkTimeUnits, formulaIssue } from '../kit/formula'
import { givesList, type ListConfig, leavesNullsOut, type Operation, usesFormula } from './config'
import { compileItemFormula, formulaInputs, readEmptyValue } from './typed-settings'

const SINGLE_ITEM_OPERATIONS: ReadonlySet<Operation> = new Set(['first', 'last', 'min', 'max', 'mode'])
const ANY_TYPE_OPERATIONS: ReadonlySet<Operation> = new Set(['slice', 'first', 'last', 'unique', 'count', 'mode'])
const FORMULA_OPERATIONS: ReadonlySet<Operation> = new Set(['map', 'filter', 'sort'])

/** Returns the brick’s output type, given the type of its input list. */
export function resultType(config: ListConfig, list: WireType | undefined): string {
  const { operation } = config
  const item = itemType(config, list)
  if (operation === 'map') return `list<${mappedType(config)}>`
  if (givesList(operation)) return `list<${formatType(item)}>`
  if (SINGLE_ITEM_OPERATIONS.has(operation)) return formatType(item)
  return operation === 'count' ? 'decimal' : numberType(item)
}

const withUnit = (unit: string | undefined): string => (unit ? `decimal(${unit})` : 'decimal')

/** Returns the type that an item has in the brick’s output. */
function itemType(config: ListConfig, list: WireType | undefined): WireType {
  const { items, unit } = config
  if (list?.kind === 'list' && list.of.kind !== 'json') return unwrapIfNullsDropped(config, list.of)
  if (items === 'any') return { kind: 'json' }
  return items === 'decimal' ? { kind: 'decimal', ...(unit ? { unit } : {}) } : { kind: items }
}

/** A computed number keeps the items’ unit, but not their scale. For prices, the unit is their quote currency. */
function numberType(item: WireType): string {
  return withUnit(item.kind === 'decimal' ? item.unit : item.kind === 'price' ? item.quote : undefined)
}

function mappedType(config: ListConfig): string {
  try {
    const { result } = compileItemFormula(config)
    return result === 'decimal' ? withUnit(config.unit) : result
  } catch {
    // `check` reports the error.
    return 'decimal'
  }
}

/** Unwraps an optional item type if null items are dropped. */
const unwrapIfNullsDropped = (config: ListConfig, item: WireType): WireType =>
  item.kind === 'optional' && leavesNullsOut(config) ? item.of : item

/** Reports settings that conflict with the list’s type or with each other. */
export function checkList(config: ListConfig, list: WireType | undefined): ConfigIssue[] {
  const { operation, items } = config
  const expectedSetting = list?.kind === 'list' ? settingFor(unwrapIfNullsDropped(config, list.of)) : undefined
  if (expectedSetting && items !== 'any' && items !== expectedSetting)
    return [
      {
        code: 'type_mismatch',
        message: `The items are ${list?.kind === 'list' ? formatType(list.of) : 'of another type'}, not ${items}.`,
        path: 'items',
        fix: { title: `Read them as ${expectedSetting}`, path: 'items', value: expectedSetting },
      },
    ]
  const acceptsTime = operation === 'min' || operation === 'max'
  if (
    !ANY_TYPE_OPERATIONS.has(operation) &&
    !FORMULA_OPERATIONS.has(operation) &&
    items !== 'decimal' &&
    !(acceptsTime && items === 'time')
  )
    return [{ code: 'bad_list', message: `“${operation}” needs numbers, but the items are ${items}.`, path: 'operation' }]
  return usesFormula(config) ? checkFormula(config) : []
}

/** Reports limits that contradict each other, and a “Value if empty” that is not of the result's type. */
export function checkGuards(config: ListConfig, list: WireType | undefined): ConfigIssue[] {
  const { minItems = 0, maxItems = minItems, minValue, maxValue, emptyValue, operation } = config
  if (minItems > maxItems) return [{ code: 'bad_list', message: '“Minimum items” is above “Maximum items”.', path: 'minItems' }]
  if (minValue !== undefined && maxValue !== undefined && compareDecimals(readDecimal(minValue), readDecimal(maxValue)) > 0)
    return [{ code: 'bad_list', message: '“Minimum value” is above “Maximum value”.', path: 'minValue' }]
  const type = resultType(config, list)
  if (!emptyValue || givesList(operation) || emptyValueFits(config, type)) return []
  return [{ code: 'bad_list', message: `“Value if empty” is not of type ${type}.`, path: 'emptyValue' }]
}

/** Warns about an SS58 address in the formula, which equals only that spelling of its account until the setting `ss58` is chosen. */
export function checkAccounts({ operation, items, formula, ss58 }: ListConfig): ConfigIssue[] {
  if (ss58 !== undefined || items !== 'text' || !FORMULA_OPERATIONS.has(operation) || replaceSs58(formula) === formula) return []
  const message = 'This SS58 address is compared as text, so it does not equal its account as hex or under another prefix.'
  return [{ code: 'bad_value', severity: 'warning', path: 'formula', message, fix: ACCEPT_SS58 }]
}

function emptyValueFits(config: ListConfig, type: string): boolean {
  try {
    return refuseValue(parseType(type), readEmptyValue(config)) === undefined
  } catch {
    return false
  }
}

/** Returns the `items` setting that fits a type, or undefined for JSON items, which fit any. */
function settingFor(item: WireType): ListConfig['items'] | undefined {
  switch (item.kind) {
    case 'json':
      return undefined
    case 'decimal':
    case 'price':
      return 'decimal'
    case 'text':
    case 'bool':
    case 'time':
      return item.kind
    default:
      return 'any'
  }
}

function checkFormula(config: ListConfig): ConfigIssue[] {
  const { operation, formula, items } = config
  if (items === 'any')
    return [{ code: 'bad_list', message: 'A formula needs items of type decimal, text, time or bool. Set “Item type”.', path: 'items' }]
  try {
    const { result } = compileItemFormula(config)
    if (operation === 'filter' && result !== 'bool')
      return [
        { code: 'bad_list', message: `A filter’s formula must return true or false, but this one returns ${result}.`, path: 'formula' },
      ]
    if (operation === 'sort' && result.startsWith('list<'))
      return [{ code: 'bad_list', message: 'The formula returns a list, which cannot be used as a sort key.', path: 'formula' }]
    return checkTimeUnits('formula', formula, formulaInputs(items))
  } catch (error) {
    return [formulaIssue(error, formula, 'formula')]
  }
}
