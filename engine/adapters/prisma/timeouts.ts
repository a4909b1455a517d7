// The timeouts of database connections. They are a last resort: a probe finds most dead connections within seconds.

/** How long a login may take. An overloaded server can need seconds to fork and authenticate. */
export const CONNECT_TIMEOUT_MS = 15_000

/** How long an ordinary query may go without an answer. It may wait for the locks of a transaction, and the longest takes two minutes. */
export const QUERY_TIMEOUT_MS = 150_000

/** How long a connection may wait for a pooler to assign it a server process. */
export const POOLER_WAIT_MS = 30_000

/**
 * The timeout of a session that holds locks or listens, in both directions: the client abandons a query after it, and Postgres ends a
 * session with locks that has been idle for as long.
 */
export const SESSION_TIMEOUT_MS = 10_000

/** How long one statement of pruning may take. It must end before its loop counts as stuck. */
export const PRUNE_TIMEOUT_MS = 10 * 60_000

/** How long one statement of a migration may take, and how long a process waits for another one's migration. */
export const MIGRATION_TIMEOUT_MS = 12 * 3_600_000

/** How long a backup or restore may go without transferring data. It may wait for a migration, or validate a large table's keys. */
export const BACKUP_TIMEOUT_MS = 12 * 3_600_000
