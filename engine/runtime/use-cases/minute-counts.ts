const minuteMs = 60_000

/** Counts by the minute; what is older is forgotten. */
export interface MinuteCounts {
  of(key: string, atMs: number): number
  add(key: string, atMs: number): void
  /** Takes back one that was counted at a time. */
  undo(key: string, atMs: number): void
}

/** How long the minute goes on. */
export const restOfMinuteMs = (atMs: number): number => minuteMs - (atMs % minuteMs)

export function createMinuteCounts(): MinuteCounts {
  let minute = 0
  const counts = new Map<string, number>()
  const at = (atMs: number) => {
    const now = Math.floor(atMs / minuteMs)
    if (now !== minute) counts.clear()
    minute = now
    return counts
  }
  return {
    of: (key, atMs) => at(atMs).get(key) ?? 0,
    add: (key, atMs) => at(atMs).set(key, (at(atMs).get(key) ?? 0) + 1),
    undo(key, atMs) {
      if (Math.floor(atMs / minuteMs) === minute) counts.set(key, Math.max(0, (counts.get(key) ?? 0) - 1))
    },
  }
}
