import { type Hex, keccak256, stringToHex } from 'viem'
import { connect } from '../../adapters/prisma/connect'
import type { Graph } from '../../workflow/graph/graph'
import { bundleOf, feedGraph } from './installation.fixture'

/** Deployments of one graph that are due at the same time. */
export interface Many {
  /** Seeds the deployments’ ids, so that different groups get different ones. */
  name: string
  count: number
  trigger: Pick<Graph['nodes'][number], 'brick' | 'config'>
  nextMs: number
  stakePha?: number
  graph?: typeof feedGraph
}

/**
 * Inserts deployments directly into the database, as if just signed and never run, and returns their ids in order. Their acts are empty, so
 * they only suit tests of the scheduler.
 */
export async function deployMany(
  databaseUrl: string,
  { name, count, trigger, nextMs, stakePha = 100, graph = feedGraph }: Many,
): Promise<Hex[]> {
  const bundle = bundleOf(graph('http://127.0.0.1:1', trigger))
  const ids = Array.from({ length: count }, (_, i) => keccak256(stringToHex(`${name} ${i}`)))
  const client = await connect(databaseUrl)
  try {
    await client.query('begin')
    await client.query('insert into owner values ($1, 0, 0)', [name])
    await client.query('insert into bundle values ($1, $2, 0) on conflict do nothing', [bundle.id, bundle.text])
    await client.query(`insert into owner_act select $1, n - 1, 'deploy', '{}', '', '', 0 from generate_series(1, $2::int) n`, [
      name,
      count,
    ])
    await client.query(
      `insert into deployment (id, owner_key, nonce, name, status, stake_pha, version, created_ms, updated_ms)
       select id, $1, n - 1, $1, 'running', $3, 1, 0, 0 from unnest($2::text[]) with ordinality as given(id, n)`,
      [name, ids, stakePha],
    )
    await client.query(`insert into deployment_version select id, 1, $2, '{}', null, 0 from unnest($1::text[]) id`, [ids, bundle.id])
    await client.query('insert into trigger_cursor (deployment_id, last_ms, next_ms) select id, 0, $2 from unnest($1::text[]) id', [
      ids,
      nextMs,
    ])
    await client.query('commit')
    return ids
  } finally {
    await client.end()
  }
}
