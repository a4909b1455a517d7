/** Milliseconds in each unit of a duration. */
export const DURATION_UNITS = { ms: 1, s: 1000, min: 60_000, h: 3_600_000, d: 86_400_000 } as const
export type DurationUnit = keyof typeof DURATION_UNITS

/** The largest unit in which a duration is a short number. */
export function bestUnit(ms: number | undefined): DurationUnit {
  if (ms === undefined) return 's'
  const units = ['d', 'h', 'min', 's'] as const
  return (
    units.find((unit) => ms >= DURATION_UNITS[unit] && (ms / DURATION_UNITS[unit]) % (unit === 's' ? 0.1 : 0.5) === 0) ??
    (ms >= 1000 && ms % 100 === 0 ? 's' : 'ms')
  )
}
