const HOUR_MS = 3_600_000

/**
 * How long after a run’s observations members still perform its effects. For a step after a write, it counts from the write’s result. The
 * limit prevents the replay of old messages.
 */
export const MAX_EFFECT_AGE_MS = 24 * HOUR_MS

/** How long after its first failed attempt an effect is retried. The rest of `MAX_EFFECT_AGE_MS` is left for the owner to send it again. */
export const EFFECT_RETRY_WINDOW_MS = 12 * HOUR_MS

/**
 * The most effects of one deployment that are retried for the whole window. Without a limit, a deployment that runs every second would
 * collect 43,200 retrying runs while its receiver is down.
 */
export const MAX_RETRYING_EFFECTS = 1_000

/** How long an effect beyond `MAX_RETRYING_EFFECTS` is retried, so that a burst still survives a short rate limit. */
export const OVERFLOW_RETRY_WINDOW_MS = 2 * 60_000
