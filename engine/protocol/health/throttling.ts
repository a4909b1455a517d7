/** The codes of webhook messages that were rejected for lack of capacity, whether or not they were valid. */
export const THROTTLING_CODES = ['backlog_full', 'queue_full', 'too_many_messages', 'too_many_runs']

/** How long a deployment counts as throttled after such a rejection. A sender may be told to wait for up to a minute before it retries. */
export const THROTTLED_FOR_MS = 120_000

/**
 * Ends the log key of requests that were rejected without being known to come from the real sender. Anybody can send those, so they do not
 * affect a deployment’s health. The value is stored in the database.
 */
export const UNVERIFIED_KEY_SUFFIX = '/unread'
