import { compilePath } from '../kit'
import type { SettingRoles } from '../kit/definition/data'
import type { CheckedSelectConfig } from './config'

/** A filter only chooses among rows. In the path of a single number or text, it may instead choose the field that is read. */
export function settingRoles(config: CheckedSelectConfig): SettingRoles {
  const { path, take, ifMissing, ifNone, totals, ...reading } = config
  const keepsValues = config.as === 'json' || config.as === 'same'
  if (take !== 'all' && !keepsValues) return { content: config }
  const selection = { path, take, ifMissing, ifNone, totals }
  // The one match of `$.rows` has the same rows as all matches of `$.rows[*]`.
  const rows = compilePath(path).unfilteredPath() + (take === 'all' ? '' : '[*]')
  const hasDefault = ifMissing === 'default' || ifNone === 'default'
  const onlyFilters = rows === '$[*]' && keepsValues && !hasDefault
  return onlyFilters ? { selection } : { content: { ...reading, path: rows }, selection }
}
