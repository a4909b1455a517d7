/** A source that waits for longer than this is taken to be frozen. A weekend with holidays is shorter. */
export const MAX_SOURCE_WAIT_MS = 7 * 86_400_000
