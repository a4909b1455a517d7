import { Fault } from '../fault'

/** Whether the setting is an IANA name. Abbreviations are not accepted, because some, such as IST, name several zones. */
export const isZoneName = (setting: string): boolean => setting.includes('/')

/** Parses an offset such as `+02:00` to minutes east of UTC. Any other text gives 0. */
export function offsetMinutes(text: string): number {
  const found = /^([+-])(\d\d):(\d\d)$/.exec(text)
  if (!found) return 0
  const minutes = Number(found[2]) * 60 + Number(found[3])
  return found[1] === '-' ? -minutes : minutes
}

const formatters = new Map<string, Intl.DateTimeFormat>()

/** Formatters are cached, because creating one loads the zone's rules. @throws {Fault} `bad_time_zone`. */
export function zoneFormatter(timeZone: string): Intl.DateTimeFormat {
  try {
    const formatter = formatters.get(timeZone) ?? new Intl.DateTimeFormat('en-US', { timeZone, timeZoneName: 'longOffset' })
    if (formatters.size >= 64) formatters.clear()
    formatters.set(timeZone, formatter)
    return formatter
  } catch (cause) {
    throw new Fault('bad_time_zone', `“${timeZone}” is not a time zone.`, { remedy: 'Use an IANA name such as Europe/Berlin.', cause })
  }
}

/** Returns the offset of a zone or fixed offset at a time, as `+02:00`. @throws {Fault} `bad_time`, `bad_time_zone`. */
export function offsetAt(zone: string, ms: number): string {
  if (!isZoneName(zone)) return zone
  const name = zoneFormatter(zone)
    .formatToParts(ms)
    .find(({ type }) => type === 'timeZoneName')?.value
  const found = /^GMT([+-]\d\d:\d\d)?$/.exec(name?.replace('−', '-') ?? '')
  if (found) return found[1] ?? '+00:00'
  throw new Fault('bad_time', `At this time, ${zone} had an offset that is not a whole number of minutes.`, {
    remedy: 'Check the year, or use a fixed offset.',
  })
}
