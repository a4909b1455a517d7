import type { Query } from './query'

/** Stores the time of a complete backup. A database of 0.3.0 or earlier has no column for it, and stays unchanged. */
export async function recordBackup(query: Query, madeMs: number): Promise<void> {
  const hasColumn = (await query(`select from instance i where to_jsonb(i) ? 'backup_ms'`)).length > 0
  if (hasColumn) await query('update instance set backup_ms = $1', [madeMs])
}
