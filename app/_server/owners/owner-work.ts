import * as z from 'zod'
import type { RouteCall, RouteReply, routes } from '@/app/_schemas'
import { ownerKeyOf } from '@/engine/core'
import { database } from '../database'

/** The number of a deployment’s newest runs from which the average run time is estimated. */
const SAMPLED_RUNS = 20

const runsSchema = z.array(z.object({ status: z.string(), runs: z.int(), workerMs: z.number() }))
const failedSchema = z.tuple([z.object({ runs: z.int() })])
const writesSchema = z.array(z.object({ chain: z.string(), values: z.int(), gas: z.string(), wei: z.string() }))

/**
 * Returns totals over an owner’s deployments, including closed ones. It reads only each deployment’s stored totals and newest runs. @throws
 * {Fault} `bad_address`.
 */
export async function getOwnerWork({
  params: { key },
}: RouteCall<typeof routes.getOwnerWork>): Promise<RouteReply<typeof routes.getOwnerWork>> {
  const owner = ownerKeyOf(key)
  const db = database()
  const [deployments, ended, failed, writes] = await Promise.all([
    db.deployment.findMany({ where: { ownerKey: owner }, select: { status: true, workflowId: true, createdMs: true } }),
    // Worker time lasts from the committee’s selection to its last message. For a pruned run, only the time until agreement is known.
    db.$queryRaw`select t.status, sum(runs)::int as runs, coalesce(sum(runs * usual.ms), 0)::float8 as "workerMs"
      from deployment d join run_tally t on t.deployment_id = d.id cross join lateral (
        select avg((v.signed_act#>>'{act,terms,committee,n}')::int * coalesce(
          (select max(at_ms) - min(at_ms) from event
            where run_id = r.id and type in ('committee.ready', 'agreement.refused', 'attestation.received')),
          (select created_ms - r.created_ms from agreement where run_id = r.id))) as ms
        from (select id, version, created_ms from run where deployment_id = d.id and status = t.status
          order by created_ms desc limit ${SAMPLED_RUNS}) r
        join deployment_version v on v.deployment_id = d.id and v.n = r.version) usual
      where owner_key = ${owner} group by t.status`,
    // The stored totals lack runs that failed before agreement.
    db.$queryRaw`select coalesce(sum((select count(*) from run where deployment_id = d.id and status = 'failed')
        + coalesce(u.deleted_failed, 0)), 0)::int as runs
      from deployment d left join usage u on u.deployment_id = d.id where owner_key = ${owner}`,
    db.$queryRaw`select chain, sum("values")::int as values, sum(gas)::text as gas, sum(wei)::text as wei
      from deployment d join write_tally w on w.deployment_id = d.id where owner_key = ${owner} group by chain order by chain`,
  ])
  const runs = runsSchema.parse(ended)
  const count = (...statuses: string[]) => runs.reduce((sum, row) => sum + (statuses.includes(row.status) ? row.runs : 0), 0)
  const creationTimesMs = deployments.map(({ createdMs }) => Number(createdMs))
  return {
    sinceMs: creationTimesMs.length === 0 ? null : Math.min(...creationTimesMs),
    workflows: new Set(deployments.flatMap(({ workflowId }) => workflowId ?? [])).size,
    deployments: deployments.length,
    running: deployments.filter(({ status }) => status === 'running').length,
    settled: count('settled', 'partly_settled'),
    skipped: count('skipped'),
    refused: count('refused'),
    failed: failedSchema.parse(failed)[0].runs,
    workerMs: Math.round(runs.reduce((sum, row) => sum + row.workerMs, 0)),
    writes: writesSchema.parse(writes),
  }
}
