import type { Hex } from 'viem'
import * as z from 'zod'
import type { CopyProblem } from '../../../interfaces'
import { operatorSchema, type SignedAct, signedActSchema } from '../../../protocol/deploy/act'
import { hex } from '../column-schemas'
import { SIGNED_ACT_SQL } from '../queries/newest-act'
import type { Sql } from '../sql'

/** A copy of a deployment that a node must be sent. Its confirmation holds for as long as `contentKey` and `revision` are unchanged. */
export interface DueCopy {
  deployment: Hex
  address: Hex
  /** Identifies what the node must keep: the owner’s newest act, and the deployment’s Substrate accounts. */
  contentKey: string
  /** The operator’s revision, which rises whenever its node connects or describes itself differently. */
  revision: number
  isClosed: boolean
  /** How often in a row the node has failed to confirm this content at this revision. */
  failures: number
}

const copiesSchema = z.object({
  id: hex,
  operators: z.array(operatorSchema),
  /** The answers that still hold, by operator. Null is a confirmation. */
  answers: z.record(z.string(), z.object({ code: z.string(), message: z.string(), remedy: z.string() }).nullable()),
  chains: z.array(z.string()),
  /** The target chains on which an earlier committee, or the founders, must still hand over to the operators. */
  pendingChains: z.array(z.string()),
})

/** What the nodes of one deployment have confirmed. */
export type DeploymentCopies = z.output<typeof copiesSchema>

/** Stores which nodes have confirmed that they keep which deployments. */
export interface NodeCopyStore {
  /** Returns the operators whose nodes have polled since `sinceMs`, ordered by address. */
  connectedNodes(sinceMs: number): Promise<{ address: Hex; revision: number }[]>
  /** Returns up to `limit` due copies for each of these operators. Changed deployments come before rechecks, and the newest first. */
  dueCopies(addresses: readonly Hex[], nowMs: number, limit: number): Promise<DueCopy[]>
  /** Stores a node’s answer, unless its operator has been removed. */
  saveCopy(copy: DueCopy, answer: { problem: CopyProblem | null; recheckMs: number }): Promise<void>
  /** Returns the copies of those of `ids` that name operators and are not closed. */
  deploymentCopies(ids: readonly string[]): Promise<DeploymentCopies[]>
  /** Returns the owner’s newest pause or resume of a deployment. */
  newestStatusAct(id: Hex): Promise<SignedAct | null>
}

const ON_NODES_SQL = `select d.id, d.status = 'closed' as is_closed, d.version, d.founders, d.updated_ms, v.signed_act->'act'->'terms' as terms,
    d.act_nonce || '/' || (select count(*) from substrate_account a where a.deployment_id = d.id and a.status = 'open') as content_key
  from deployment d join deployment_version v on v.deployment_id = d.id and v.n = d.version
  where d.founders is not null and v.signed_act->'act'->'terms'->'committee' ? 'operators'`

const ADDRESSES_SQL = `jsonb_path_query_array(d.terms, '$.committee.operators[*].address')`

// A confirmed close is never sent again, because a node that has lost its journal has nothing that could be reopened.
const DUE_SQL = `with d as (${ON_NODES_SQL})
  select deployment, address, "contentKey", revision, "isClosed", failures from (
    select d.id as deployment, o.address, d.content_key as "contentKey", o.revision, d.is_closed as "isClosed",
      case when c.content_key = d.content_key and c.revision = o.revision then c.failures else 0 end as failures, row_number() over (
      partition by o.address order by c.content_key is distinct from d.content_key desc, d.updated_ms desc) as place
    from d cross join jsonb_array_elements_text(${ADDRESSES_SQL}) named(address)
      join operator o on o.address = named.address and o.address = any($1::text[])
      left join node_copy c on c.deployment_id = d.id and c.address = o.address
    where c.content_key is distinct from d.content_key
      or not (d.is_closed and c.problem is null) and (c.revision <> o.revision or c.recheck_ms <= $2)) due
  where place <= $3 order by place`

const SAVE_SQL = `insert into node_copy (deployment_id, address, content_key, revision, problem, recheck_ms, failures)
  select $1, address, $3, $4, $5::jsonb, $6, $7 from operator where address = $2
  on conflict (deployment_id, address) do update
    set content_key = excluded.content_key, revision = excluded.revision, problem = excluded.problem, recheck_ms = excluded.recheck_ms,
      failures = excluded.failures`

// The founders control a chain until its first signer set is registered. A Substrate account records the version that it was handed to.
const COPIES_SQL = `with d as (${ON_NODES_SQL} and d.status <> 'closed' and d.id = any($1::text[]))
  select d.id, d.terms->'committee'->'operators' as operators, array(select jsonb_object_keys(d.terms->'chains')) as chains,
    (select coalesce(jsonb_object_agg(c.address, c.problem), '{}') from node_copy c join operator o using (address, revision)
      where c.deployment_id = d.id and c.content_key = d.content_key) as answers,
    array(select target from jsonb_object_keys(d.terms->'chains') target where coalesce(
      (select a.version < d.version from substrate_account a where a.deployment_id = d.id and a.chain = target),
      not coalesce((select jsonb_path_query_array(s.members, '$[*].address') from signer_set s
        where s.deployment_id = d.id and s.chain = target and s.status = 'registered' order by s.version desc limit 1),
        d.founders) = ${ADDRESSES_SQL})) as "pendingChains"
  from d`

// A former owner’s pause stays in force.
const STATUS_ACT_SQL = `select ${SIGNED_ACT_SQL} as signed from deployment d join owner_act a on a.nonce <= d.act_nonce
    and a.owner_key = any(d.owner_key || array(select jsonb_path_query(d.key_changes, '$[*].act.owner') #>> '{}'))
  where d.id = $1 and a.action in ('pause', 'resume') and a.act->>'deployment' = d.id order by a.nonce desc limit 1`

const CONNECTED_SQL = `select address, revision from operator where seen_ms >= $1 order by address`

/** Implements `NodeCopyStore` in Postgres. Each method is one statement. */
export const createNodeCopyStore = (sql: Sql): NodeCopyStore => ({
  connectedNodes: (sinceMs) => sql.ask('connected_nodes', CONNECTED_SQL, [Math.round(sinceMs)]),
  dueCopies: (addresses, nowMs, limit) => sql.ask('due_copies', DUE_SQL, [addresses, Math.round(nowMs), limit]),
  async saveCopy({ deployment, address, contentKey, revision, failures }, { problem, recheckMs }) {
    await sql.ask('save_copy', SAVE_SQL, [
      deployment,
      address,
      contentKey,
      revision,
      problem && JSON.stringify(problem),
      Math.round(recheckMs),
      problem ? failures + 1 : 0,
    ])
  },
  deploymentCopies: async (ids) => z.array(copiesSchema).parse(await sql.ask('deployment_copies', COPIES_SQL, [ids])),
  async newestStatusAct(id) {
    const [row] = await sql.ask<{ signed: unknown }>('newest_status_act', STATUS_ACT_SQL, [id])
    return row ? signedActSchema.parse(row.signed) : null
  },
})
