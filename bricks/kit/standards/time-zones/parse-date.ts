const ISO = /^(\d{4}-\d\d)-(\d\d)(?:T(\d\d:\d\d(?::\d\d)?)(\.\d+)?(Z|[+-]\d\d:?\d\d)?)?$/i
const HAS_ZONE = /(?<![a-z])(?:GMT|UTC?|Z|[ECMP][SD]T)(?![a-z])|:[\d.]+\s*(?:[AP]M\s*)?[+-]\d/i

/**
 * Returns what `Date.parse` returns in Node.js on a machine in UTC. ISO text is reduced to the form that ECMAScript specifies, in which
 * engines agree. Use it only for ISO text and HTTP dates, and `readTimestamp` for other notations.
 */
export function parseDate(text: string): number {
  const [, month, day, time = '00:00', fraction, zone = 'Z'] = ISO.exec(text) ?? []
  if (month === undefined) return Date.parse(HAS_ZONE.test(text) ? text : `${text} GMT`)
  if (Number(day) < 1 || Number(day) > 31) return Number.NaN
  const offset = zone.toUpperCase().replace(/(\d\d)(\d\d)/, '$1:$2')
  // V8 rolls 30 February over into March, which other engines need not do.
  return Date.parse(`${month}-01T${time}${fraction?.slice(0, 4).padEnd(4, '0') ?? ''}${offset}`) + (Number(day) - 1) * 86_400_000
}
