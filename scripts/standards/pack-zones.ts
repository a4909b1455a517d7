import * as z from 'zod'
import { type YearlyChange, yearlyChangeMs } from '../../bricks/kit/standards/time-zones/periods'

/** The file `data/packed/latest.json` of moment-timezone, which is the IANA database as `zic` compiles it, up to the year 2499. */
export const momentData = z.object({ version: z.string(), zones: z.array(z.string()), links: z.array(z.string()) })

/** A zone’s offsets, and the times between them. There is one offset more than there are changes. */
export interface ZoneChanges {
  offsetsMs: number[]
  changesMs: number[]
}

const BASE_60 = '0123456789abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWX'
const WEEK_MS = 604_800_000
const yearOf = (ms: number) => new Date(ms).getUTCFullYear()

function readMinutesAsMs(text: string): number {
  const [whole = '', seconds = '0'] = text.replace('-', '').split('.')
  return [...whole, seconds].reduce((sum, digit) => sum * 60 + BASE_60.indexOf(digit), 0) * (text.startsWith('-') ? -1000 : 1000)
}

/** Returns the changes of each zone, or the target of an alias, by lower-case name. */
export function readZones({ zones, links }: z.infer<typeof momentData>): Map<string, ZoneChanges | string> {
  const read = new Map<string, ZoneChanges | string>()
  for (const zone of zones) {
    const [name = '', , westOfUtc = '', indexes = '', gaps = ''] = zone.split('|')
    const offsets = westOfUtc.split(' ').map((text) => 0 - readMinutesAsMs(text))
    const offsetsMs = [...indexes].map((digit) => offsets[BASE_60.indexOf(digit)] ?? 0)
    const changesMs: number[] = []
    for (const gap of gaps.split(' ').filter(Boolean)) changesMs.push((changesMs.at(-1) ?? 0) + readMinutesAsMs(gap))
    // A change of only the abbreviation is left out.
    read.set(name.toLowerCase(), {
      offsetsMs: offsetsMs.filter((ms, at) => ms !== offsetsMs[at - 1]),
      changesMs: changesMs.filter((_, at) => offsetsMs[at] !== offsetsMs[at + 1]),
    })
  }
  for (const [target = '', alias = ''] of links.map((link) => link.toLowerCase().split('|'))) read.set(alias, target)
  return read
}

/** Packs a zone in the format that `unpackZone` reads. Changes that repeat every year are replaced by their two rules. */
export function packZone({ offsetsMs, changesMs }: ZoneChanges): string {
  const lastYear = yearOf(changesMs.at(-1) ?? 0)
  const yearly = (lastYear < 2400 ? [] : [0, 1]).map((half): YearlyChange => {
    const times = changesMs.slice(-200).filter((_, at) => at % 2 === half)
    return [Math.min(...times.map((ms) => ms - Date.UTC(yearOf(ms), 2))), (times[0] ?? 0) % WEEK_MS]
  })
  let count = changesMs.length
  const followsRules = (year: number, from: number) =>
    yearly.length > 0 &&
    yearly.every((rule, at) => changesMs[from + at] === yearlyChangeMs(rule, year) && offsetsMs[from + at + 1] === offsetsMs.at(at - 2))
  // The first regular year stays in the list, because it supplies the two offsets.
  for (let year = lastYear - 1; followsRules(year, count - 4); year--) count -= 2
  if (yearOf(changesMs[count - 1] ?? 0) > 2200) throw new Error('A zone’s changes do not follow two yearly rules. Extend the format.')
  const distinct = [...new Set(offsetsMs)]
  const write = (values: number[]) => values.map((ms) => (ms / 1000).toString(36)).join(' ')
  const indexes = offsetsMs.slice(0, count + 1).map((ms) => distinct.indexOf(ms).toString(36))
  const gaps = changesMs.slice(0, count).map((ms, at) => ms - (changesMs[at - 1] ?? 0))
  return [write(distinct), indexes.join(''), write(gaps), write(yearly.flat())].join('|')
}
