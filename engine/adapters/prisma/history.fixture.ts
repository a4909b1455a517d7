import { setTimeout as sleep } from 'node:timers/promises'
import { connect } from './connect'

/** How much history `addPast` generates. Deployments and runs are backdated copies, modelled on the newest settled run in the database. */
export interface Past {
  deployments?: number
  /** Half of the new runs belong to the copied run’s deployment. The rest are spread round-robin over all deployments. */
  runs?: number
  /** The workflows to add. Each gets five revisions of `graph`. */
  workflows?: { count: number; graph: object }
}

const SOURCE = `create temp table source on commit drop as
  select r.*, s.nonce, (select count(*) from run) as runs_before, (select count(*) from owner_act) as acts_before
  from run r join settlement s on s.run_id = r.id where r.status = 'settled' order by r.created_ms desc limit 1`

const DEPLOYMENTS = `with made as (
    select acts_before + i as n, '0x' || encode(sha256(('deployment' || acts_before + i)::bytea), 'hex') as id, deployment_id as source
    from source, generate_series(1, $1::int) i
  ), act as (
    insert into owner_act select a.owner_key, 1000000 + n, a.action, a.act, a.message, a.signature, a.created_ms
    from made join deployment d on d.id = source join owner_act a on a.owner_key = d.owner_key and a.nonce = d.nonce
  ), deployed as (
    insert into deployment (id, owner_key, nonce, name, workflow_id, status, stake_pha, version, created_ms, updated_ms)
    select made.id, owner_key, 1000000 + n, name || ' ' || n, workflow_id, 'running', stake_pha, version, created_ms - n, updated_ms
    from made join deployment d on d.id = source
  ), cursor as (
    insert into trigger_cursor (deployment_id, last_ms) select made.id, last_ms from made join trigger_cursor c on c.deployment_id = source
  ), signers as (
    insert into signer_set select chain, anchor, made.id, version, epoch, members, status, created_ms
    from made join signer_set s on s.deployment_id = source
  )
  insert into deployment_version select made.id, v.n, bundle_cid, signed_act, revision, created_ms
  from made join deployment_version v on v.deployment_id = source`

const RUNS = [
  `create temp table past on commit drop as
    with place as (select id, row_number() over (order by created_ms, id) - 1 as n from deployment)
    select runs_before + i as n, '0x' || encode(sha256(('run' || runs_before + i)::bytea), 'hex') as id, due_ms - (runs_before + i) * 60000 as due_ms,
      case when i % 2 = 0 then deployment_id else place.id end as deployment_id, case when i % 10 = 0 then 'skipped' else 'settled' end as status
    from source, generate_series(1, $1::int) i join place on place.n = i / 2 % (select count(*) from deployment)`,
  `insert into run (id, number, deployment_id, version, trigger_key, input, due_ms, epoch, status, reason, prepared, last_seq, created_ms, ended_ms)
    select p.id, 1000000 - p.n, p.deployment_id, s.version, 'past:' || p.n, s.input, p.due_ms, s.epoch, p.status, s.reason, s.prepared, 0, p.due_ms,
      p.due_ms + 9000 from past p, source s`,
  `insert into agreement select p.id, a.set_hash, a.agreement, p.due_ms
    from past p, source s join agreement a on a.run_id = s.id where p.status = 'settled'`,
  `insert into settlement (run_id, slot, chain, account, nonce, anchor, receiver, payload, report, data, status, tx_hash, block_number, block_hash,
      gas_used, gas_price_wei, delivered, valid_until_ms, created_ms, updated_ms)
    select p.id, slot, chain, account, 1000000 + p.n, anchor, receiver, payload, report, data, t.status, tx_hash, block_number, block_hash,
      gas_used, gas_price_wei, delivered, p.due_ms, p.due_ms, p.due_ms
    from past p, source s join settlement t on t.run_id = s.id where p.status = 'settled'`,
  `update spending set (settlements, gas, wei) = (
    select count(*), sum(gas_used), sum(gas_used * gas_price_wei::numeric) from settlement s where s.chain = spending.chain and gas_used is not null)`,
  `insert into nonce (chain, address, nonce, purpose, ref, status, "to", data, tx_hash, block_number, block_hash, created_ms)
    select chain, account, nonce, 'settlement', run_id || '/' || slot, 'mined', anchor, '0x', tx_hash, block_number, block_hash, t.created_ms
    from past p join settlement t on t.run_id = p.id`,
  `insert into state select deployment_id, 'past', 1000000 - n, '{}', id from past where status = 'settled'`,
  // Add signer sets for past epochs, one per hundred runs.
  `insert into signer_set select chain, anchor, t.deployment_id, -p.n, t.epoch - p.n, members, t.status, t.created_ms
    from past p, source s join signer_set t on t.deployment_id = s.deployment_id where p.n % 100 = 0 and t.version > 0`,
]

const WORKFLOWS = `with made as (
    select i as n, lpad((select count(*) + i from workflow)::text, 16, 'w') as id from generate_series(1, $1::int) i
  ), workflow as (
    insert into workflow (id, name, revision, created_ms, updated_ms) select id, 'Workflow ' || n, 5, n, n from made
  )
  insert into revision (workflow_id, n, graph, created_ms) select id, r, $2::jsonb, r from made, generate_series(1, 5) r`

/** Fills an installation’s database with history, as if the installation had run for months. */
export async function addPast(databaseUrl: string, { deployments = 0, runs = 0, workflows }: Past): Promise<void> {
  const client = await connect(databaseUrl)
  try {
    await client.query('begin')
    // Disable triggers. Foreign key checks would otherwise run for each of hundreds of thousands of rows, with query plans made for an
    // empty table.
    await client.query('set local session_replication_role = replica')
    await client.query(SOURCE)
    if (deployments > 0) await client.query(DEPLOYMENTS, [deployments])
    if (runs > 0) for (const [at, sql] of RUNS.entries()) await client.query(sql, at === 0 ? [runs] : [])
    if (workflows) await client.query(WORKFLOWS, [workflows.count, JSON.stringify(workflows.graph)])
    await client.query('commit')
    await client.query('vacuum analyze')
  } finally {
    await client.end()
  }
}

/**
 * Counts the table and index rows that Postgres reads during `work`. Nothing else may use the database meanwhile. `work` must close its own
 * connections, because Postgres only guarantees to flush a connection’s statistics when the connection closes.
 */
export async function rowsRead(databaseUrl: string, work: () => Promise<unknown>): Promise<number> {
  const client = await connect(databaseUrl)
  const count = async () => {
    for (;;) {
      const { rows } = await client.query<{ others: number; read: number }>(`select
        (select count(*)::int from pg_stat_activity where datname = current_database() and pid <> pg_backend_pid() and backend_type = 'client backend') as others,
        (select sum(seq_tup_read) from pg_stat_user_tables)::int + (select sum(idx_tup_read) from pg_stat_user_indexes)::int as read`)
      if (rows[0]?.others === 0) return rows[0].read
      await sleep(20)
    }
  }
  try {
    const before = await count()
    await work()
    return (await count()) - before
  } finally {
    await client.end()
  }
}
