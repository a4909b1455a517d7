import { type DateOrder, readTimestamp, type Timestamp, type TimestampFormat } from '../../time/timestamp'

const HOUR_MS = 3_600_000

/** The hours east of UTC that an abbreviation can mean, the most usual first. A name for both seasons, such as ET, has none. */
// biome-ignore format: one line for each region.
const ABBREVIATIONS: Readonly<Record<string, readonly number[]>> = {
  UTC: [0], GMT: [0], BST: [1, 6], WET: [0], WEST: [1], CET: [1], CEST: [2], MEZ: [1], MESZ: [2], EET: [2], EEST: [3], MSK: [3],
  NST: [-3.5], NDT: [-2.5], AST: [-4, 3], ADT: [-3], EST: [-5], EDT: [-4], CST: [-6, 8, -5], CDT: [-5, -4], MST: [-7], MDT: [-6],
  PST: [-8, 8], PDT: [-7], AKST: [-9], AKDT: [-8], HST: [-10], BRT: [-3],
  SAST: [2], IST: [5.5, 1, 2], IDT: [3], SGT: [8], HKT: [8], JST: [9], KST: [9],
  AWST: [8], ACST: [9.5], ACDT: [10.5], AEST: [10], AEDT: [11], NZST: [12], NZDT: [13],
  ET: [], CT: [], MT: [], PT: [], EPT: [], 'CET/CEST': [],
}

/** Returns the offsets from UTC that a text can mean: EDT, +02:00, UTC-5, or a number of hours or seconds. */
export function readOffsets(text: string): number[] | undefined {
  if (Object.hasOwn(ABBREVIATIONS, text)) return ABBREVIATIONS[text]?.map((hours) => hours * HOUR_MS)
  const [, sign = '', hours, minutes = '0'] = /^(?:UTC|GMT)?([+-]?)(0?\d|1[0-4])(?:(?::|(?<=[+-]\d\d))(00|30|45))?$/.exec(text) ?? []
  if (hours && (sign || !text.includes(':'))) return [Number(`${sign}1`) * (Number(hours) * HOUR_MS + Number(minutes) * 60_000)]
  return /^-?[1-9]\d{3,4}$/.test(text) && Number(text) % 900 === 0 && Math.abs(Number(text)) <= 50_400 ? [Number(text) * 1000] : undefined
}

/** A timestamp as a source wrote it. A local time has `offsetsMs` if a zone follows it, and they have not been applied. */
export type WrittenTime = Timestamp & { offsetsMs?: number[] }

const ZONE_AFTER_CLOCK = /^(.*\d:\d\d(?:\.\d+)?(?: ?[AaPp]\.?[Mm]\.?)?) \(?([A-Z/]{2,8}|(?:UTC|GMT)?[+-]?[\d:]+)\)?( \d{4})?$/

const COMPACT = /^((?:19|20)\d\d)(0[1-9]|1[0-2])([0-3]\d)(?:[T_]| (?=\d{4})|-(?=\d{4}))?([0-2]\d)([0-5]\d)?([0-5]\d)?(?=$|[Z +-])/

/** Rewrites notations such as 2026M11D20, 202611201430, “14:30 20.11.2026” and “As of 20 Nov 2026 - 14:30” as a date and then a time. */
export const inUsualOrder = (text: string): string =>
  text.length > 100
    ? text
    : text
        .replace(/^(?:(?:last )?updated?(?: on| at)?|as (?:of|at|on)|stand):? /i, '')
        .replace(/^(\d{4})[M:](\d\d)[D:](\d\d)/, '$1-$2-$3')
        .replace(
          COMPACT,
          (_, year, month, day, hour, minute = '00', second = '00') => `${year}-${month}-${day}T${hour}:${minute}:${second}`,
        )
        .replace(/^(\d\d?:\d\d(?::\d\d)?(?: ?[AaPp][Mm])?(?: [A-Z]{1,3}T| UTC)?),? (?:on |- )?([^:]*\d{4}[^:]*)$/, '$2 $1')
        .replace(/^([^:]{7,}?\d)(?: [-–|/@] |[_:])(?=\d\d?:\d\d)(?<![ T]\d\d?:)/i, '$1 ')

/** Reads what `readTimestamp` reads, and also a time that a zone follows, a date with an offset, and the `/Date(…)/` of .NET. */
export function readWrittenTime(written: string, format: TimestampFormat = 'date', order?: DateOrder): WrittenTime | undefined {
  // Ten digits are a date with its hour only where a date was confirmed.
  const isUnix = format === 'auto' && /^\d{10}$/.test(written)
  if (isUnix || written.length > 100 || (format !== 'date' && format !== 'auto')) return readTimestamp(written, format, order)
  const [, unixMs] = /^\/Date\((\d{1,13})(?:[+-]\d{4})?\)\/$/.exec(written) ?? []
  if (unixMs) return { timeMs: Number(unixMs), kind: 'instant' }
  const text = inUsualOrder(written)
    .replace(/(?<=Z|[+-]\d\d:\d\d)\[[\w/+-]+\]$|(?<=^\d{4}-\d\d-\d\d)(?:Z|[+-]\d\d:\d\d)$|,? at(?= \d\d?:)/, '')
    .replace(/^\d{4}-\d\d-\d\dT\d\d(?=Z?$|[+-]\d\d$)/, '$&:00')
    .replace(/(\d)[時时시] ?(\d\d)[分분]$/, '$1:$2')
  const [, clock, zone = '', year = ''] = ZONE_AFTER_CLOCK.exec(text) ?? []
  const offsetsMs = readOffsets(zone)
  const local = offsetsMs && readTimestamp(`${clock}${year}`, 'date', order)
  if (!offsetsMs || local?.kind !== 'local') return readTimestamp(text, format, order)
  // GMT alternates with BST, so both are the same notation.
  return /\d|UTC/.test(zone) ? { timeMs: local.timeMs - (offsetsMs[0] ?? 0), kind: 'instant' } : { ...local, offsetsMs }
}

/** The end of an interval is a time in the notation of its start, or a length. `sharesDate` says that it had only a time of day. */
type Interval = { start: string } & ({ end: string; sharesDate: boolean } | { lengthMs: number })

/** Splits “20.11.2026 09:00 - 10:00”, “20.11.2026 09:00 - 20.11.2026 10:00” or an ISO 8601 interval. */
export function splitInterval(text: string): Interval | undefined {
  if (text.length > 100) return undefined
  const [, from, days = 0, hours = 0, minutes = 0] = /^(.+)\/P(?=.)(?:(\d+)D)?(?:T(?:(\d+)H)?(?:(\d+)M)?)?$/.exec(text) ?? []
  if (from) return { start: from, lengthMs: (Number(days) * 24 + Number(hours)) * HOUR_MS + Number(minutes) * 60_000 }
  const [, date, first, last, zone = ''] = /^([^:]+ )(\d\d?:\d\d(?::\d\d)?) ?[-–] ?(\d\d?:\d\d(?::\d\d)?)( \S+)?$/.exec(text) ?? []
  if (date) return { start: `${date}${first}${zone}`, end: `${date}${last}${zone}`, sharesDate: true }
  const [, start, end] = /^(.+:\d\d.*?)(?: [-–] |\/(?=\d{4}-))(.{8,}:\d\d.*)$/.exec(text) ?? []
  return start && end ? { start, end, sharesDate: false } : undefined
}
