import { quoteList } from '../documents/quote-list'
import { combinesItems, type Reading } from '../reading'
import { asWarning } from '../warning'

const NAMED_AT_EACH_END = 3

/** Warns if a later brick combines rows that nobody has confirmed to be data. It names the rows at both ends, where totals usually are. */
export function warnOfUnconfirmedRows<Row>(rows: readonly Row[], nameOf: (row: Row) => string, reading: Reading): void {
  if (rows.length < 2 || !combinesItems(reading, false)) return
  const isLong = rows.length > 2 * NAMED_AT_EACH_END
  const named = isLong ? [...rows.slice(0, NAMED_AT_EACH_END), ...rows.slice(-NAMED_AT_EACH_END)] : rows
  const list = `${isLong ? ', such as' : ':'} ${quoteList(named.map(nameOf))}`
  reading.explain(asWarning(`All ${rows.length} rows count as data${list}. A total among them would count twice, so confirm the source.`))
}
