import type { Client } from 'pg'

const RUNS = [
  `insert into owner_act select 'owner', count(*) + 1, 'deploy', '{}', '', '', 0 from deployment`,
  `insert into deployment select $1, 'owner', count(*) + 1, 'Feed', null, 'running', 1, 1, 0, 0 from deployment`,
  `insert into run (id, number, deployment_id, version, trigger_key, input, due_ms, epoch, status, reason, prepared, last_seq, created_ms, ended_ms)
    select '0x' || encode(sha256(($1 || n)::bytea), 'hex'), n, $1, 1, n, '{"a":1}', at_ms, 1, 'settled', 'moved 1 %', '{"stateVersion": 0}', 5, at_ms, at_ms + 900
    from (select n, $3::bigint - ($2::int - n + 1) * $4::bigint as at_ms from generate_series(1, $2::int) n) as times`,
  `insert into observation select id, 'w' || w, '{}', '0x', '0x', '[]', '{}', 0 from run, generate_series(1, 2) w where deployment_id = $1`,
  `insert into attestation select id, 'w' || w, -1, '0x', '0x', 0 from run, generate_series(1, 2) w where deployment_id = $1`,
  `insert into event select id, e.n, e.type, '{}', 0 from run, unnest(array['run.due', 'observation.received', 'agreement.reached', 'settlement.final',
    'run.ended']) with ordinality as e(type, n) where deployment_id = $1`,
  `insert into agreement select id, '0x', '{"values": {"agree": {"value": "1.5"}}, "set": [1], "judgements": {}, "left": []}', 0
    from run where deployment_id = $1`,
  `insert into settlement select id, 0, 'eip155:1', $1, number, '0x', '0x', '0xfeed', '{}', '0x', 'final', '0xcafe', 1, '0x', 1, '1', true, 0, 0, 0
    from run where deployment_id = $1`,
]

/** Inserts a deployment with `count` settled runs, `stepMs` apart, and returns its id. The newest run began `stepMs` before `nowMs`. */
export async function addSettledRuns(
  client: Client,
  { name, count, nowMs, stepMs = 3_600_000 }: { name: string; count: number; nowMs: number; stepMs?: number | undefined },
): Promise<string> {
  const id = `0x${Buffer.from(name).toString('hex').padStart(64, '0')}`
  // Disable triggers, because foreign key checks would otherwise run for every row.
  await client.query('set session_replication_role = replica')
  for (const sql of RUNS) {
    const values = [id, count, nowMs, stepMs]
    await client.query(sql, values.slice(0, Math.max(0, ...[...sql.matchAll(/\$(\d)/g)].map(([, at]) => Number(at)))))
  }
  await client.query('set session_replication_role = origin')
  return id
}

let added = 0

/** Inserts a deployment whose one version writes to `contract` on `chain`, with `count` settled runs. Returns its id and those of the runs. */
export async function addDeployment(client: Client, { count = 0, chain = 'eip155:1', contract = 'feed' } = {}) {
  const id = await addSettledRuns(client, { name: `deployment ${added++}`, count, nowMs: 1_000, stepMs: 1 })
  const terms = { targets: { write: [{ chain, contract }] }, committee: { n: 1, minConfidence: 3 } }
  await client.query(`insert into bundle (cid, text, created_ms) values ($1, '', 0)`, [id])
  await client.query('insert into deployment_version (deployment_id, n, bundle_cid, signed_act, created_ms) values ($1, 1, $1, $2, 0)', [
    id,
    { act: { terms } },
  ])
  const { rows } = await client.query<{ id: string; number: number }>('select id, number from run where deployment_id = $1 order by 2', [
    id,
  ])
  return { id, runs: rows.map((run) => ({ ...run, deploymentId: id })) }
}
