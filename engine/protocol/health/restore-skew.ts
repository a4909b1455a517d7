/** The clock skew tolerated between a chain and the machine that made or restored a backup. */
export const RESTORE_SKEW_MS = 60_000
