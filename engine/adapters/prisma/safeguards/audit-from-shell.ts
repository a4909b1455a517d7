import type { Query } from './query'

/** Adds an entry to the audit log for something that was done with a shell on the machine. `action` is the id of the matching API route. */
export async function auditFromShell(query: Query, action: string, title: string): Promise<void> {
  await query(
    `insert into audit_entry (id, at_ms, who, via, action, title, name, detail)
      values (left(md5(random()::text), 20), $1, 'The command line', '', $2, $3, '', '')`,
    [Date.now(), action, title],
  )
}
