// Adds the time zone data of the installed moment-timezone, or of the given packed file, as the newest version. Earlier versions stay.
import { readFileSync, writeFileSync } from 'node:fs'
import { TZDATA_VERSIONS, ZONES } from '../../bricks/kit/standards/time-zones/zones.gen'
import { momentData, packZone, readZones } from './pack-zones'

const FOLDER = 'bricks/kit/standards/time-zones'
const data = momentData.parse(JSON.parse(readFileSync(process.argv[2] ?? 'node_modules/moment-timezone/data/packed/latest.json', 'utf8')))
if (TZDATA_VERSIONS.some((known) => known >= data.version)) {
  console.log(`tzdata ${data.version} is not newer than the pinned version, so nothing was added.`)
  process.exit()
}

const zones = { ...ZONES }
for (const [name, zone] of readZones(data)) {
  const packed = typeof zone === 'string' ? zone : packZone(zone)
  if (Object.values(zones[name] ?? {}).at(-1) === packed) continue
  zones[name] = { ...zones[name], [data.version]: packed }
  console.log(`${name} has changed.`)
}
const rows = Object.entries(zones).map(([name, history]) => `${JSON.stringify(name)}:${JSON.stringify(history)},`)
writeFileSync(
  `${FOLDER}/zones.gen.ts`,
  `// Extended by "npm run release:tzdata" from the IANA time zone database, which is in the public domain. Do not edit or delete.
export const TZDATA_VERSIONS: readonly string[] = ${JSON.stringify([...TZDATA_VERSIONS, data.version])}
/** Lower-case name → each version that changed the zone → its packed rules, or the name of which it is an alias. */
export const ZONES: Readonly<Record<string, Readonly<Record<string, string>>>> = {
${rows.sort().join('\n')}
}
`,
)
writeFileSync(`${FOLDER}/version.ts`, readFileSync(`${FOLDER}/version.ts`, 'utf8').replace(/'\w+'/, `'${data.version}'`))
