const ISO = /^(\d{4}-\d\d)-(\d\d)(?:T(\d\d:\d\d(?::\d\d)?)(?:\.(\d+))?(Z|[+-]\d\d:?\d\d)?)?$/i
const HAS_ZONE = /(?<![a-z])(?:GMT|UTC?|Z|[ECMP][SD]T)(?![a-z])|:[\d.]+\s*(?:[AP]M\s*)?[+-]\d/i

/**
 * Returns what `Date.parse` returns in Node.js on a machine in UTC. ISO text is reduced to a form on which
 * engines agree. Use it only for ISO text and HTTP dates, and `readTimestamp` for other notations.
 */
export function parseDate(text: string): number {
  const [, month, day, time = '00:00', fraction = '', zone = 'Z'] = ISO.exec(text) ?? []
  if (month === undefined) return Date.parse(HAS_ZONE.test(text) ? text : text + (/\dT\d/i.test(text) ? 'Z' : ' GMT'))
  if (Number(day) < 1 || Number(day) > 31) return Number.NaN
  const offset = zone.toUpperCase().replace(/(\d\d)(\d\d)/, '$1:$2')
  // V8 reads the first nine significant digits of a longer fraction as nanoseconds.
  const digits = fraction.length > 9 ? fraction.replace(/^0+/, '').slice(0, 9).padStart(9, '0') : fraction
  // V8 rolls 30 February over into March, which other engines need not do.
  return Date.parse(`${month}-01T${time}${digits ? `.${digits}` : ''}${offset}`) + (Number(day) - 1) * 86_400_000
}
