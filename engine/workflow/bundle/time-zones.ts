import { findZone } from '../../../bricks/kit/standards/time-zones'

/** The names of the settings, at any depth, in which bricks take a zone. Opening hours start with theirs. */
const ZONE_SETTINGS = ['timeZone', 'offset', 'openingHours']

/** Returns the zones in these settings whose rules can change. */
export function zonesIn(settings: unknown): string[] {
  if (typeof settings !== 'object' || settings === null) return []
  return Object.entries(settings).flatMap(([name, value]) => {
    const zone = ZONE_SETTINGS.includes(name) && typeof value === 'string' ? value.split(';')[0]?.trimEnd() : undefined
    return zone && /^(?!utc$|etc\/)[a-z]/i.test(zone) && findZone(zone) ? [zone] : zonesIn(value)
  })
}
