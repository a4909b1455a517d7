const WEEK_MS = 604_800_000

/** A span of time in which a zone’s offset from UTC is constant. It excludes `untilMs`. */
export interface Period {
  fromMs: number
  untilMs: number
  offsetMs: number
}

/** A zone’s rules, as a function from a time to the period that contains it. */
export type Zone = (ms: number) => Period

/** A rule such as “the last Sunday of October at 01:00”. It counts from 1 March, so that leap days do not matter. */
export type YearlyChange = readonly [earliestMs: number, timeOfWeekMs: number]

/** Returns the time at which a rule changes the clocks in a year. */
export function yearlyChangeMs([earliestMs, timeOfWeekMs]: YearlyChange, year: number): number {
  return Math.ceil((Date.UTC(year, 2) + earliestMs - timeOfWeekMs) / WEEK_MS) * WEEK_MS + timeOfWeekMs
}

/** Returns a zone from its offsets and the times between them. With `yearly`, its last two offsets then alternate for ever. */
export function createZone(offsetsMs: readonly number[], changesMs: readonly number[] = [], yearly: readonly YearlyChange[] = []): Zone {
  return (ms) => {
    const isYearly = yearly.length > 0 && ms >= (changesMs.at(-1) ?? 0)
    const year = new Date(ms).getUTCFullYear()
    const changes = isYearly ? [year - 1, year, year + 1].flatMap((near) => yearly.map((rule) => yearlyChangeMs(rule, near))) : changesMs
    const last = changes.findLastIndex((changeMs) => changeMs <= ms)
    return {
      fromMs: changes[last] ?? Number.NEGATIVE_INFINITY,
      untilMs: changes[last + 1] ?? Number.POSITIVE_INFINITY,
      offsetMs: offsetsMs.at(isYearly ? (last % 2) - 2 : last + 1) ?? 0,
    }
  }
}

/** Reads `offsets|index of each period’s offset|gaps between changes|yearly rules`, in which durations are seconds in base 36. */
export function unpackZone(packed: string): Zone {
  const [offsets, indexes = '', gaps, rules] = packed.split('|')
  const read = (text = '') => (text === '' ? [] : text.split(' ').map((seconds) => Number.parseInt(seconds, 36) * 1000))
  const [distinct, numbers] = [read(offsets), read(rules)]
  const changesMs: number[] = []
  for (const gapMs of read(gaps)) changesMs.push((changesMs.at(-1) ?? 0) + gapMs)
  return createZone(
    [...indexes].map((index) => distinct[Number.parseInt(index, 36)] ?? 0),
    changesMs,
    numbers.flatMap((ms, at): YearlyChange[] => (at % 2 === 0 ? [[ms, numbers[at + 1] ?? 0]] : [])),
  )
}
