import * as z from 'zod'
import type { Database } from '../client'
import { hex } from '../column-schemas'

/** Runs that asked no member, such as those that a gas budget skipped, can be many. So only this many of the newest runs are searched. */
const SEARCHED_RUNS = 50

const memberSchema = z.object({
  deployment: hex,
  address: hex,
  /** The name in the deployment’s terms. */
  name: z.string(),
  /** When its node last polled. Null if it never has, or is no longer an operator of this installation. */
  seenMs: z.bigint().transform(Number).nullable(),
  /** The version that its node last reported, if any. */
  program: z.string().nullable(),
  /** In how many of the deployment’s newest runs it sent no observation in time, refused a task, or lacked a value that others had. */
  missedRuns: z.int(),
})

/** An operator in the committee of a running deployment. */
export type CommitteeMember = z.output<typeof memberSchema>

/** Implements `AlertStore.committeeMembers`. */
export async function readCommitteeMembers(db: Database, runs: number): Promise<CommitteeMember[]> {
  // Most installations have no operator, and need not read the terms of every deployment.
  if (!(await db.operator.findFirst({ select: { address: true } }))) return []
  // Postgres overestimates the lateral joins, and would spend longer compiling the query than running it.
  const [, rows] = await db.$transaction([
    db.$queryRaw`select set_config('jit', 'off', true)`,
    db.$queryRaw`with committee as materialized (
        select d.id, v.signed_act #> '{act,terms,committee,operators}' as operators
        from deployment d join deployment_version v on v.deployment_id = d.id and v.n = d.version
        where d.status = 'running' and d.founders is not null and v.signed_act #> '{act,terms,committee}' ? 'operators'
      ), missed as materialized (
        select c.id, asked.address, count(*)::int as runs from committee c
        cross join lateral (
          select r.id, r.prepared #> '{committee,members}' as members, e.data->'judgements' as judgements
          from (select id, number, prepared from run where deployment_id = c.id order by number desc limit ${SEARCHED_RUNS}) r
          cross join lateral (select data from event where run_id = r.id and type in ('agreement.reached', 'agreement.refused') limit 1) e
          order by r.number desc limit ${runs}) r
        cross join lateral jsonb_to_recordset(r.members) as asked(address text)
        where (select worker from observation where run_id = r.id and worker = asked.address) is null
          or (select count(*) from event where run_id = r.id and type = 'observation.rejected' and data->>'worker' = asked.address) > 0
          or exists (select from jsonb_each(r.judgements) judged
            where judged.value <> '[]' and not judged.value @> jsonb_build_array(jsonb_build_object('worker', asked.address)))
        group by 1, 2)
      select c.id as deployment, m.address, m.name, o.seen_ms as "seenMs", o.about->>'program' as program,
        coalesce(missed.runs, 0) as "missedRuns"
      from committee c cross join lateral jsonb_to_recordset(c.operators) as m(address text, name text)
      left join operator o on o.address = m.address
      left join missed on missed.id = c.id and missed.address = m.address
      order by c.id, m.name`,
  ])
  return z.array(memberSchema).parse(rows)
}
