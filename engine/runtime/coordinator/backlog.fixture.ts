import type { Hex } from 'viem'
import * as z from 'zod'
import { connect } from '../../adapters/prisma/connect'
import { createTestDatabase } from '../../adapters/prisma/test-database'
import { deployMany } from '../testing/deploy-many.fixture'

/** The cost of a statement in Postgres: the buffers that it accessed, and its execution time. */
export interface Cost {
  buffers: number
  ms: number
}

const BATCH_SIZE = 16
const POLL_GAP_MS = 80
const TABLES = ['run', 'deployment', 'deployment_version', 'trigger_cursor', 'fair_turn', 'queued_deployment']

const planSchema = z.object({ 'Shared Hit Blocks': z.number(), 'Shared Read Blocks': z.number() })
const explainedSchema = z.tuple([z.object({ 'QUERY PLAN': z.tuple([z.object({ Plan: planSchema, 'Execution Time': z.number() })]) })])

/**
 * Creates a database in which `runs` new runs wait, spread evenly over `deployments`. Its tables were empty when they were last analysed,
 * and are never vacuumed. One session acts as an engine, and every run that it finishes is replaced, so the backlog keeps its size.
 * `migrationsDir` gives it the schema of another version.
 */
export async function openBacklog({ runs, deployments }: { runs: number; deployments: number }, migrationsDir?: string) {
  const database = await createTestDatabase(undefined, migrationsDir)
  const client = await connect(database.url)
  for (const table of TABLES) await client.query(`alter table ${table} set (autovacuum_enabled = off)`)
  await client.query(`vacuum analyze ${TABLES.join(', ')}`)
  await client.query('set synchronous_commit = off; set plan_cache_mode = force_generic_plan; create temporary table claimed (id text)')
  // `take_runs` uses the later of this time and the real one, so a slow machine does not change which runs are starved.
  let nowMs = Date.now() + 86_400_000
  let added = 0
  let done: { run: Hex; deployment: Hex; workerMs: number }[] = []

  /** Runs the fixture’s own statements with index scans, whatever the statistics are. */
  async function indexed<Row extends object>(text: string, values: unknown[]): Promise<Row[]> {
    await client.query('begin; set local enable_seqscan = off; set local jit = off')
    const { rows } = await client.query<Row>(text, values)
    await client.query('commit')
    return rows
  }

  /** Adds `count` runs to the deployments in turn. */
  async function add(ids: readonly Hex[], count: number) {
    await indexed(
      `insert into run (id, number, deployment_id, version, trigger_key, input, due_ms, epoch, status, created_ms, wake_ms)
       select '0x' || encode(sha256(n::text::bytea), 'hex'), n, ids[1 + n % cardinality(ids)], 1, 'manual:' || n, 'null', 0, 0, 'due', $4,
         $4::bigint - ($3 - n) / 5
       from (select $1::text[] || '{}' as ids offset 0) as given, generate_series($2::int, $3::int) as n`,
      [ids, added + 1, added + count, nowMs],
    )
    added += count
  }

  async function deploy(name: string, count: number, stakePha: number) {
    const url = `${database.url}?options=-c%20enable_seqscan%3Doff`
    const ids = await deployMany(url, { name, count, trigger: { brick: 'manual', config: {} }, nextMs: 0, stakePha })
    await indexed('update trigger_cursor set next_ms = null where deployment_id = any($1)', [ids])
    return ids
  }

  async function costOf(text: string, values: unknown[] = []): Promise<Cost> {
    const { rows } = await client.query(`explain (analyze, buffers, timing off, format json) ${text}`, values)
    const [explained] = explainedSchema.parse(rows)[0]['QUERY PLAN']
    return { buffers: explained.Plan['Shared Hit Blocks'] + explained.Plan['Shared Read Blocks'], ms: explained['Execution Time'] }
  }

  /** Claims a batch of runs and finishes them. Returns their deployments, and the cost of claiming. */
  async function claim(limit = BATCH_SIZE): Promise<Cost & { served: Hex[] }> {
    nowMs += POLL_GAP_MS
    const cost = await costOf(`insert into claimed select id from take_runs($1, $2, '{}', $3)`, [limit, nowMs, JSON.stringify(done)])
    done = await indexed(
      `with taken as (delete from claimed returning id)
       update run set status = 'failed', ended_ms = 1, wake_ms = null where id = any(array(select id from taken))
       returning id as run, deployment_id as deployment, 100 as "workerMs"`,
      [],
    )
    const served = done.map(({ deployment }) => deployment)
    await add(served, served.length)
    return { ...cost, served }
  }

  await add(await deploy('backlog', deployments, 100), runs)
  return {
    url: database.url,
    add,
    deploy,
    costOf,
    claim,
    /** Returns the median cost of claiming a full batch. */
    async medianCost(samples: number): Promise<Cost> {
      const costs: Cost[] = []
      while (costs.length < samples) {
        const { served, ...cost } = await claim()
        if (served.length !== BATCH_SIZE) throw new Error(`Expected to claim ${BATCH_SIZE} runs, but got ${served.length}.`)
        costs.push(cost)
      }
      const median = (key: keyof Cost) => costs.map((cost) => cost[key]).sort((a, b) => a - b)[samples >> 1] ?? Number.NaN
      return { buffers: median('buffers'), ms: median('ms') }
    },
    analyse: () => client.query(`analyze ${TABLES.join(', ')}`),
    advanceClock(ms: number) {
      nowMs += ms
    },
    async close() {
      await client.end()
      await database.drop()
    },
  }
}
