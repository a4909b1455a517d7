import type { Hex } from 'viem'
import * as z from 'zod'
import type { NodeAbout, OperatorRecord, StoredOperator } from '../../../interfaces'
import { OFFLINE_AFTER_MS } from '../../../protocol/health/operator-uptime'
import type { Database } from '../client'
import { hex } from '../column-schemas'
import { createEnclaveClaimStore, type EnclaveClaimStore } from '../queries/enclave-claims'
import type { Sql } from '../sql'
import { createNodeCopyStore, type NodeCopyStore } from './node-copy-store'
import { createNodeTaskStore, type NodeTaskStore } from './node-task-store'

/** How an operator took part in recent runs. */
export interface OperatorRuns {
  /** The runs that requested an observation from it. */
  asked: number
  /** The runs for which it sent a valid observation. */
  responded: number
  /** The runs whose agreement includes its observation, and not as an outlier. */
  agreed: number
}

/** A deployment whose terms name an operator, or named it in an earlier version. */
export interface OperatorDeployment {
  id: Hex
  name: string
  /** Whether it still needs the operator: it is not closed, and its newest terms or a chain’s current signer set has the operator. */
  isLive: boolean
}

/** Stores operators, their uptime, the tasks for their nodes, and what those keep. */
export interface OperatorStore extends NodeTaskStore, NodeCopyStore, EnclaveClaimStore {
  /** Returns all operators, ordered by name. */
  operators(): Promise<StoredOperator[]>
  operator(address: Hex): Promise<StoredOperator | null>
  operatorSources(): Promise<Map<Hex, OperatorRecord['source'] | 'banned'>>
  /** Returns the compressed public keys of those of `addresses` whose nodes have polled. */
  operatorPublicKeys(addresses: readonly Hex[]): Promise<Map<Hex, Hex>>
  /** Adds an operator, or renames it. An operator from the pool never replaces an existing row. */
  saveOperator(operator: Pick<OperatorRecord, 'address' | 'name' | 'source'>, atMs: number): Promise<void>
  /** Bans a node, or lifts its ban if `atMs` is null. A ban backdates the last poll, so that the node is offline at once for every reader. */
  setOperatorBan(address: Hex, atMs: number | null): Promise<void>
  /** Returns the operators that the newest terms of these deployments name, with their last poll. */
  committeePresence(ids: readonly string[]): Promise<{ id: Hex; members: { seenMs: number | null; isBanned: boolean }[] }[]>
  /** Deletes an operator with its uptime and its tasks. */
  deleteOperator(address: Hex): Promise<void>
  /**
   * Records a poll, unless its signed time is not after that of the last one. The time since the last poll counts as uptime if it is at most
   * `maxGapMs`. Returns the signed time of the last poll before and the node’s checkpoint as JSON, or null if the operator is unknown or banned.
   */
  recordPoll(poll: {
    address: Hex
    publicKey?: Hex
    about: NodeAbout
    signedMs: number
    atMs: number
    maxGapMs: number
    /** Whether the poll is the first of a connection. */
    isFirst?: boolean
  }): Promise<{ signedMs: number; checkpoint: string } | null>
  /** Stores the description of a node that is too old to be served, so that findings can name its version. It does not count as seen. */
  recordRefusedPoll(poll: { address: Hex; about: NodeAbout; signedMs: number }): Promise<void>
  /** Stores a node’s checkpoint, unless the stored one has a position that is at least as high. */
  saveCheckpoint(address: Hex, checkpoint: { position: number }): Promise<void>
  /** Returns the running and paused deployments whose newest terms name operators. */
  deploymentsOnOperators(): Promise<{ id: Hex; owner: Hex; bundleId: string; operators: Hex[]; isRunning: boolean }[]>
  /** Returns for how long a node was online on each UTC day. Days count from 1970. */
  operatorUptime(address: Hex): Promise<{ day: number; onlineMs: number }[]>
  /** Returns the deployments that name or named an operator: the live ones first, and then the newest. */
  operatorDeployments(address: Hex, limit: number): Promise<OperatorDeployment[]>
  /** Counts an operator’s part in the newest `limit` ended runs that it was a member of, among the given deployments. */
  operatorRuns(address: Hex, deployments: readonly Hex[], limit: number): Promise<OperatorRuns>
  /** Deletes the tasks that expired before `beforeMs`, and the uptime of the days before `beforeDay`. */
  pruneNodeRecords(beforeMs: number, beforeDay: number): Promise<void>
}

const timeMs = z.bigint().transform(Number).nullable()
const operatorSchema = z.object({
  address: hex,
  name: z.string(),
  source: z.enum(['added', 'pool']),
  seenMs: timeMs,
  firstSeenMs: timeMs,
  bannedMs: timeMs,
  about: z
    .object({
      program: z.string(),
      runtime: z.object({ node: z.string(), tzdata: z.string() }).exactOptional(),
      bricks: z.record(z.string(), z.array(z.int())),
      chains: z.array(z.string()),
      secrets: z.array(z.object({ owner: hex, name: z.string(), hosts: z.array(z.string()) })),
      owners: z.union([z.literal('any'), z.array(hex)]),
      families: z.array(z.string()).exactOptional(),
      features: z.array(z.string()).exactOptional(),
      refusedCalls: z.array(z.string()).exactOptional(),
      requestsPerDay: z.int().exactOptional(),
      totalRequestsPerDay: z.int().exactOptional(),
      allowedHosts: z.array(z.string()).exactOptional(),
      refusedHosts: z.array(z.string()).exactOptional(),
      sealingKey: z.object({ publicKey: hex, signature: hex }).exactOptional(),
    })
    .nullable(),
})
const deploymentsSchema = z.array(z.object({ id: hex, name: z.string(), isLive: z.boolean() }))
const runsSchema = z.tuple([z.object({ asked: z.int(), responded: z.int(), agreed: z.int() })])

// Records a poll. A stored `signed_ms` more than two minutes ahead means that this machine’s clock was set back, so it is ignored instead
// of locking the node out.
const POLL_SQL = `with before as (
    select address, seen_ms, checkpoint, case when signed_ms < $4::bigint + 120000 then signed_ms else 0 end as signed_ms
    from operator where address = $1 and banned_ms is null for no key update),
  polled as (
    update operator o set about = $2::jsonb, signed_ms = $3, seen_ms = $4, first_seen_ms = coalesce(o.first_seen_ms, $4),
      public_key = coalesce($6::text, o.public_key), revision = o.revision + ($7::boolean or o.about is distinct from $2::jsonb)::int
    from before where o.address = before.address and before.signed_ms < $3 returning $4 - before.seen_ms as gap_ms),
  counted as (
    insert into operator_uptime as u (address, day, online_ms) select $1, $4 / 86400000, gap_ms from polled where gap_ms between 1 and $5
    on conflict (address, day) do update set online_ms = least(u.online_ms + excluded.online_ms, 86400000))
  select signed_ms, coalesce(checkpoint::text, 'null') as checkpoint from before`

// The commit does not wait for the disk, because every answer has a checkpoint, and a crash loses only those of the last moment.
const CHECKPOINT_SQL = `update operator set checkpoint = $2::jsonb from set_config('synchronous_commit', 'off', true)
  where address = $1 and coalesce((checkpoint->>'position')::bigint, 0) < $3`

const ON_OPERATORS_SQL = `select d.id, d.owner_key as owner, v.bundle_cid as "bundleId", d.status = 'running' as "isRunning",
    jsonb_path_query_array(v.signed_act, '$.act.terms.committee.operators[*].address') as operators
  from deployment d join deployment_version v on v.deployment_id = d.id and v.n = d.version
  where d.status <> 'closed' and d.founders is not null and v.signed_act->'act'->'terms'->'committee' ? 'operators'`

const PRESENCE_SQL = `select d.id, json_agg(json_build_object('seenMs', o.seen_ms, 'isBanned', o.banned_ms is not null)) as members
  from deployment d join deployment_version v on v.deployment_id = d.id and v.n = d.version
    cross join jsonb_array_elements(v.signed_act #> '{act,terms,committee,operators}') named
    left join operator o on o.address = named->>'address'
  where d.id = any($1::text[]) and d.founders is not null group by d.id`

/** Implements `OperatorStore` in Postgres. */
export const createOperatorStore = (db: Database, sql: Sql): OperatorStore => ({
  ...createNodeTaskStore(sql),
  ...createNodeCopyStore(sql),
  ...createEnclaveClaimStore(sql),
  operators: async () => z.array(operatorSchema).parse(await db.operator.findMany({ orderBy: [{ name: 'asc' }, { address: 'asc' }] })),
  operator: async (address) => operatorSchema.nullable().parse(await db.operator.findUnique({ where: { address } })),
  async operatorSources() {
    const query = `select address, case when banned_ms is null then source else 'banned' end as source from operator`
    const rows = await sql.ask<{ address: Hex; source: OperatorRecord['source'] | 'banned' }>('operator_sources', query, [])
    return new Map(rows.map(({ address, source }) => [address, source]))
  },
  async operatorPublicKeys(addresses) {
    const query = 'select address, public_key from operator where address = any($1::text[]) and public_key is not null'
    const rows = await sql.ask<{ address: Hex; public_key: Hex }>('operator_public_keys', query, [[...addresses]])
    return new Map(rows.map(({ address, public_key }) => [address, public_key]))
  },
  async saveOperator({ address, name, source }, atMs) {
    await db.$executeRaw`insert into operator (address, name, source, created_ms) values (${address}, ${name}, ${source}, ${Math.round(atMs)})
      on conflict (address) do update set name = excluded.name, source = excluded.source where excluded.source = 'added'`
  },
  async setOperatorBan(address, atMs) {
    if (atMs === null) return void (await db.operator.updateMany({ where: { address }, data: { bannedMs: null } }))
    const bannedMs = Math.round(atMs)
    await db.$executeRaw`update operator set banned_ms = ${bannedMs},
      seen_ms = case when seen_ms is not null then least(seen_ms, ${bannedMs - OFFLINE_AFTER_MS - 1}) end
      where address = ${address} and banned_ms is null`
  },
  committeePresence: async (ids) => (ids.length === 0 ? [] : sql.ask('committee_presence', PRESENCE_SQL, [[...ids]])),
  async deleteOperator(address) {
    await db.$executeRaw`with tasks as (delete from node_task where operator = ${address}) delete from operator where address = ${address}`
  },
  async recordPoll({ address, publicKey, about, signedMs, atMs, maxGapMs, isFirst = false }) {
    const values = [address, JSON.stringify(about), signedMs, Math.round(atMs), maxGapMs, publicKey ?? null, isFirst]
    const [row] = await sql.ask<{ signed_ms: bigint; checkpoint: string }>('record_poll', POLL_SQL, values)
    return row ? { signedMs: Number(row.signed_ms), checkpoint: row.checkpoint } : null
  },
  async recordRefusedPoll({ address, about, signedMs }) {
    const query = 'update operator set about = $2::jsonb, signed_ms = $3 where address = $1 and signed_ms < $3'
    await sql.ask('record_refused_poll', query, [address, JSON.stringify(about), signedMs])
  },
  async saveCheckpoint(address, checkpoint) {
    await sql.ask('save_checkpoint', CHECKPOINT_SQL, [address, JSON.stringify(checkpoint), checkpoint.position])
  },
  deploymentsOnOperators: () => sql.ask('deployments_on_operators', ON_OPERATORS_SQL, []),
  operatorUptime: (address) => db.operatorUptime.findMany({ where: { address }, select: { day: true, onlineMs: true } }),
  async operatorDeployments(address, limit) {
    const member = JSON.stringify([{ address }])
    // A founder is needed on a chain until the first set is registered there, even if newer terms have replaced it.
    const rows = await db.$queryRaw`select d.id, d.name, d.status <> 'closed' and (
        v.signed_act->'act'->'terms'->'committee'->'operators' @> ${member}::jsonb is true
        or exists (select from (
          select distinct on (chain, anchor) members from signer_set where deployment_id = d.id and status = 'registered'
          order by chain, anchor, version desc) newest where members @> ${member}::jsonb)
        or d.founders ? ${address} and exists (
          select from jsonb_object_keys(v.signed_act->'act'->'terms'->'chains') target
          where not exists (select from signer_set s where s.deployment_id = d.id and s.chain = target and s.status = 'registered'))
      ) as "isLive"
      from deployment d join deployment_version v on v.deployment_id = d.id and v.n = d.version
      where d.founders is not null and exists (select from deployment_version named
        where named.deployment_id = d.id and named.signed_act->'act'->'terms'->'committee'->'operators' @> ${member}::jsonb)
      order by "isLive" desc, d.created_ms desc, d.id limit ${limit}`
    return deploymentsSchema.parse(rows)
  },
  async operatorRuns(address, deployments, limit) {
    // Pruned runs have no `prepared`, and are left out. So are packed runs, and cancelled runs, which are not their members’ fault.
    const rows = await db.$queryRaw`with newest as (
        select r.id from unnest(${deployments}::text[]) as d(id), lateral (
          select id, created_ms, status, prepared from run where deployment_id = d.id order by number desc limit ${limit}) r
        where r.status not in ('due', 'observing', 'cancelled') and r.prepared->'committee'->'members' @> ${JSON.stringify([{ address }])}::jsonb
          and not exists (select from packed_run where run_id = r.id)
        order by r.created_ms desc limit ${limit})
      select count(*)::int as asked, count(o.worker)::int as responded,
        (count(*) filter (where a.agreement->'set' @> ${JSON.stringify([{ body: { worker: address } }])}::jsonb
          and not jsonb_path_exists(a.agreement, '$.judgements.*[*] ? (@.worker == $worker && @.inlier == false)',
            jsonb_build_object('worker', ${address}::text))))::int as agreed
      from newest left join observation o on o.run_id = newest.id and o.worker = ${address} left join agreement a on a.run_id = newest.id`
    return runsSchema.parse(rows)[0]
  },
  async pruneNodeRecords(beforeMs, beforeDay) {
    await db.$executeRaw`with days as (delete from operator_uptime where day < ${beforeDay})
      delete from node_task where until_ms < ${Math.round(beforeMs)}`
  },
})
