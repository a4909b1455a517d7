import type { Brick } from '../kit'
import { isOptionalField } from '../kit/pay-list/filters'
import { type FilterWarning, filterFieldsIn, type RowStep, type SettingFix, traceFilterFields } from '../kit/pay-list/trace-filters'

/** Warns of each earlier filter that passes items without its field, unless a run holds just the doubtful rows. */
export function checkFilters(payer: RowStep, before: readonly RowStep[]): FilterWarning[] {
  const checked = traceFilterFields(payer, before)
  // Only a list has this setting.
  const optional = payer.config && payer.brick.data?.payList?.(payer.config)?.optionalFields
  return before.flatMap(filterFieldsIn).flatMap(({ node, name, text, keys, isWanted, stricter }): FilterWarning[] => {
    const isChecked = keys !== undefined && checked.some((field) => field.node === node && field.name === name)
    if (isOptionalField(name, optional ?? []) || (isChecked && !isWanted)) return []
    const remedy = `Filter with == on a value that every payable item has${optional ? `, or add “${name}” to “Optional fields” in Safe calls` : ''}.`
    const effect = isChecked
      ? 'Safe calls holds them, because the source may have renamed that field.'
      : 'If the source renames or drops that field, Safe calls pays what the filter should leave out.'
    const message = `The filter ${text} passes items without “${name}”. ${effect} ${remedy}`
    const warning: FilterWarning = { severity: 'warning', code: 'filter_passes_missing', node, path: 'path', message }
    const kind = 'set-config'
    const fix: SettingFix | undefined = stricter
      ? { kind, title: `Leave out items without “${name}”`, node, path: 'path', value: stricter }
      : undefined
    if (!optional) return [{ ...warning, ...(fix && { fix }) }]
    // Accepting the risk is the owner’s decision, so it is a choice even if it is the only one.
    const title = `Pay items without “${name}”`
    const accept: SettingFix = { kind, title, node: payer.node.id, path: 'optionalFields', value: [...optional, name] }
    return [{ ...warning, choices: fix ? [fix, accept] : [accept] }]
  })
}

/** The codes about filters before a payment. */
export const filterCodes: NonNullable<Brick['codes']> = {
  filter_passes_missing: {
    title: 'A filter before a payment passes items that lack its field',
    cause: 'A filter with != or ! passes every item without the field, so it stops working if the source renames or drops that field.',
    remedy: 'Filter with == on the wanted value. If good rows lack the field, add it to “Optional fields” in Safe calls.',
  },
  filter_field_missing: {
    title: 'A row lacks the field of its filter',
    cause:
      'The row passed a filter with != or ! only for lack of the field, so it may be one that must not be paid. The other rows are paid.',
    remedy: 'Restore the field, or correct the filter. If good rows lack the field, add it to “Optional fields” in Safe calls.',
  },
}
