import { compilePath, decimalLiteral, Fault, type FaultOptions, isPrice, type Json, type Value } from '../kit'
import { DATE_ORDER_NAMES, dateAmbiguous, dateOrderAdvice } from '../kit/time/date-order'
import { isAmbiguousDate, possibleOrders, readTimestamp, type Timestamp } from '../kit/time/timestamp'
import { asWarning } from '../kit/warning'
import type { MaxAgeConfig } from './config'

/**
 * Returns the timestamps to check, of which there is at least one. They come from the Time input, else from the path, else from the value.
 * @throws {Fault} `timestamp_missing`, `timestamp_unreadable`.
 */
export function findTimestamps(
  value: Value,
  time: Value | undefined,
  config: MaxAgeConfig,
  explain: (reason: string) => void,
): Timestamp[] {
  const [found, where] = locate(value, time, config.path)
  const items = flatten(found)
  const texts = items.filter((item) => typeof item === 'string')
  // One date such as 11/20/2026 shows the order of the others in its list.
  const [shownOrder, otherOrder] = config.dateOrder ? [config.dateOrder] : possibleOrders(texts)
  const order = otherOrder === undefined ? shownOrder : undefined
  const timestamps = items.map((item) => {
    if (item === null || item === '') throw missingFault(where)
    const timestamp = isPrice(item) ? readTimestamp(item.timeMs, 'ms') : readTimestamp(item, config.format, order)
    if (!timestamp) throw unreadableFault(isPrice(item) ? item.timeMs : item, where, config)
    return timestamp
  })
  const advice = config.dateOrder ? undefined : dateOrderAdvice(texts)
  if (advice) explain(asWarning(advice))
  return timestamps
}

function locate(value: Value, time: Value | undefined, path: string): [found: Json, where: string] {
  if (time !== undefined) return [time, 'at the Time input']
  if (path === '') return [value, 'in the value']
  // A list item without a timestamp becomes null and fails the check, even if the other items are fresh.
  const found = compilePath(path)
    .selectWithGaps(value)
    .map((entry) => ('gap' in entry ? null : entry.value))
  return [found, `at “${path}”`]
}

/** An empty list has no timestamp, so it becomes null. */
const flatten = (found: Json): Json[] => (Array.isArray(found) ? (found.length === 0 ? [null] : found.flatMap(flatten)) : [found])

const missingFault = (where: string): Fault =>
  new Fault('timestamp_missing', `There is no timestamp ${where}, so the age of the value is unknown.`, {
    remedy: 'Check that the source returned data and not an error, and that the path or wire selects its timestamp.',
  })

/** Every unreadable timestamp has the same code. The remedy and the fixes say whether the format or the order of a date is the problem. */
function unreadableFault(found: Json, where: string, config: MaxAgeConfig): Fault {
  const literal = typeof found === 'boolean' ? String(found) : decimalLiteral(found)
  const subject = literal === undefined ? 'The object' : `“${literal.slice(0, 60)}”`
  const fitsOtherFormat = readTimestamp(found, 'auto', config.dateOrder) !== undefined
  return new Fault(
    'timestamp_unreadable',
    `${subject} ${where} is not a timestamp${fitsOtherFormat ? ` in the format “${config.format}”` : ''}.`,
    fitsOtherFormat ? { remedy: 'Set “Timestamp format” to auto.' } : remedyFor(literal ?? '', where, config),
  )
}

function remedyFor(text: string, where: string, { dateOrder }: MaxAgeConfig): FaultOptions {
  const orders = possibleOrders([text])
  if (dateOrder && orders.length > 0)
    return {
      remedy: `This date does not exist with the ${DATE_ORDER_NAMES[dateOrder]}. Check “Date order”.`,
      fixes: orders.map((order) => ({ title: `Read dates with the ${DATE_ORDER_NAMES[order]}`, settings: { dateOrder: order } })),
    }
  if (isAmbiguousDate(text)) {
    const { message, remedy, fixes } = dateAmbiguous(text, where)
    return { remedy: `${message} ${remedy}`, fixes }
  }
  if (readTimestamp(text, 'period'))
    return {
      remedy: 'If this number is a year or a month, set “Timestamp format” to period.',
      fixes: [{ title: 'Read it as a year or month', settings: { format: 'period' } }],
    }
  return { remedy: 'Select a field with a Unix time, an ISO 8601 time, an HTTP date or a date such as 2026-03-01.' }
}
