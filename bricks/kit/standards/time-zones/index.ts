import { LEGACY_ALIASES, systemVZone } from './legacy-names'
import { createZone, unpackZone, type Zone } from './periods'
import { TZDATA_VERSION } from './version'
import { TZDATA_VERSIONS, ZONES } from './zones.gen'

/** Returns a zone’s packed rules in a version. A zone that was added later has its first rules. */
function packedRules(name: string, version: string): string | undefined {
  const key = Object.hasOwn(LEGACY_ALIASES, name) ? (LEGACY_ALIASES[name] ?? name) : name
  const history = Object.hasOwn(ZONES, key) ? Object.entries(ZONES[key] ?? {}) : []
  const [, packed] = history.findLast(([since]) => since <= version) ?? history[0] ?? []
  return packed === undefined || packed.includes('|') ? packed : packedRules(packed, version)
}

const keyOf = (name: string): string => name.replace(/[A-Z]+/g, (letters) => letters.toLowerCase())

function fixedZone(text: string): Zone | undefined {
  const [, sign, hours, minutes = '0'] = /^([-+−])([01]\d|2[0-3])(?::?([0-5]\d))?$/.exec(text) ?? []
  return sign ? createZone([(Number(hours) * 60 + Number(minutes)) * (sign === '+' ? 60_000 : -60_000)]) : undefined
}

// Both caches hold only valid names, so their size is bounded.
const zones = new Map<string, Zone>()
const earlierVersions = new Map<string, readonly string[]>()

/**
 * Returns the rules of an IANA name in any letter case, or of an offset such as `+02:00`. A zone is unpacked on its first use.
 *
 * @example
 * findZone('Europe/Berlin')?.(Date.UTC(2027, 6)).offsetMs // => 7_200_000
 */
export function findZone(name: string, version: string = TZDATA_VERSION): Zone | undefined {
  const key = keyOf(name)
  const known = zones.get(`${version} ${key}`)
  if (known) return known
  const packed = packedRules(key, version)
  const zone = packed === undefined ? (fixedZone(key) ?? systemVZone(key)) : unpackZone(packed)
  if (zone) zones.set(`${version} ${key}`, zone)
  return zone
}

/** Returns the versions after which a zone’s rules changed, oldest first. */
function earlierTzdataOf(name: string): readonly string[] {
  const key = keyOf(name)
  const versions =
    earlierVersions.get(key) ??
    TZDATA_VERSIONS.filter((version, at) => packedRules(key, version) !== packedRules(key, TZDATA_VERSIONS[at + 1] ?? version))
  if (Object.hasOwn(ZONES, key)) earlierVersions.set(key, versions)
  return versions
}

/** Returns a warning if earlier data gave a zone another offset at a time, because nodes that still have that data then disagree. */
export function describeChangedRules(name: string, ms: number): string | undefined {
  const outdated = earlierTzdataOf(name).findLast(
    (version) => findZone(name, version)?.(ms).offsetMs !== findZone(name, TZDATA_VERSION)?.(ms).offsetMs,
  )
  return (
    outdated &&
    `The rules of ${name} have changed. Nodes with time zone data ${outdated} or older can compute another time, so upgrade them.`
  )
}
