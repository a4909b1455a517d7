import { Fault } from '../fault'
import { warnStep } from '../standards/step-warnings'
import { describeChangedRules, findZone } from '../standards/time-zones'
import type { Zone } from '../standards/time-zones/periods'
import { asWarning } from '../warning'

/** Whether the setting is an IANA name. Abbreviations are not accepted, because some, such as IST, name several zones. */
export const isZoneName = (setting: string): boolean => setting.includes('/')

/** Parses an offset such as `+02:00` to minutes east of UTC. Any other text gives 0. */
export function offsetMinutes(text: string): number {
  const found = /^([+-])(\d\d):(\d\d)$/.exec(text)
  if (!found) return 0
  const minutes = Number(found[2]) * 60 + Number(found[3])
  return found[1] === '-' ? -minutes : minutes
}

/** Returns a zone’s rules. @throws {Fault} `bad_time_zone`. */
export function requireZone(timeZone: string): Zone {
  const zone = findZone(timeZone)
  if (zone) return zone
  throw new Fault('bad_time_zone', `“${timeZone}” is not a time zone.`, { remedy: 'Use an IANA name such as Europe/Berlin.' })
}

/** Returns the offset of a zone or fixed offset at a time, as `+02:00`. @throws {Fault} `bad_time`, `bad_time_zone`. */
export function offsetAt(zone: string, ms: number): string {
  if (!isZoneName(zone)) return zone
  const { offsetMs } = requireZone(zone)(ms)
  // A zone’s rules also give an offset for a number that is no valid date.
  if (Number.isNaN(new Date(ms).getTime())) throw new RangeError('Invalid time value')
  const changed = describeChangedRules(zone, ms)
  if (changed) warnStep(zone, asWarning(changed))
  if (offsetMs % 60_000 === 0) return `${offsetMs < 0 ? '-' : '+'}${new Date(Math.abs(offsetMs)).toISOString().slice(11, 16)}`
  throw new Fault('bad_time', `At this time, ${zone} had an offset that is not a whole number of minutes.`, {
    remedy: 'Check the year, or use a fixed offset.',
  })
}
