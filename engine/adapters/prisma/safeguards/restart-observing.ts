// A restore runs this query before any migration, so it must work on the schema of every release.

import type { Query } from './query'
import { hasTable } from './restore-review'

// These runs keep their observations:
// - scheduled and manual runs, because their sources may now give other work, which the anchor would ignore under the same run id;
// - the retries of calls, which store no state;
// - parked runs, which have no wake time;
// - runs that a worker has signed.
// All events from the first observation on are deleted, so that `seq` has no gaps.
const RESTART_SQL = `with unsigned as (
    select r.id, (select min(seq) from event e where e.run_id = r.id and e.type = 'observation.received') as first_seq
    from run r join deployment_version v on v.deployment_id = r.deployment_id and v.n = r.version
    where (r.status = 'due' or r.status = 'observing' and r.wake_ms is not null)
      and r.trigger_key !~ '^(act:|retry/)' and r.trigger_key <> split_part(r.trigger_key, ':', 1) || ':' || r.due_ms
      and v.signed_act #> '{act,terms,committee,operators}' is null
      and not exists (select from workers.worker_bind b where b.run = r.id)),
  journal as (delete from workers.observation o using unsigned u where o.run = u.id),
  received as (delete from observation o using unsigned u where o.run_id = u.id),
  events as (delete from event e using unsigned u where e.run_id = u.id and e.seq >= u.first_seq)
  update run r set last_seq = u.first_seq - 1 from unsigned u where r.id = u.id and u.first_seq is not null`

/**
 * Makes simulated workers observe a backup’s messages and chain events again if their runs have no agreement, as if the backup had been made
 * a moment earlier. The original installation may have completed such a run. With expired observations, the run would store no state, and
 * Dedupe would pass a copy of a message that was already paid. Operators’ nodes keep that state themselves.
 */
export async function restartObserving(query: Query): Promise<void> {
  if (await hasTable(query, 'workers.observation')) await query(RESTART_SQL)
}
