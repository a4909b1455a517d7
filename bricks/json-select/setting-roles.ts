import { compilePath } from '../kit'
import type { SettingRoles } from '../kit/definition/data'
import type { JsonSelectConfig } from './config'

/** A filter of all matches only chooses among rows. Taking one of several matches may instead choose the field or the table that is read. */
export function settingRoles(config: JsonSelectConfig): SettingRoles {
  const { path, take, ifMissing, ifNone, totals, ...reading } = config
  const keepsValues = config.as === 'json' || config.as === 'same'
  const query = compilePath(path)
  if (take !== 'all' && !(keepsValues && query.isSingular())) return { content: config }
  const selection = { path, take, ifMissing, ifNone, totals }
  // The one match of `$.rows` has the same rows as all matches of `$.rows[*]`.
  const rows = query.unfilteredPath() + (take === 'all' ? '' : '[*]')
  const hasDefault = ifMissing === 'default' || ifNone === 'default'
  const onlyFilters = rows === '$[*]' && keepsValues && !hasDefault
  return onlyFilters ? { selection } : { content: { ...reading, path: rows }, selection }
}
