// An installation in a process of its own. It runs the rounds that lines on its standard input request, and prints what each took.
import { readdirSync, readFileSync } from 'node:fs'
import { createInterface } from 'node:readline'
import { setImmediate as nextTurn, setTimeout as sleep } from 'node:timers/promises'
import { Client } from 'pg'
import type { Hex } from 'viem'
import { startAnvil } from '../adapters/evm/anvil'
import { defaultTimeouts } from '../runtime/deps'
import * as fixture from '../runtime/testing/installation.fixture'
import { secondGeneration } from '../runtime/testing/second-generation.fixture'
import { manyFeedsGraph } from './many-feeds'

const MEMBERS = 4
const DEPLOYMENTS = 6
const TIMEOUT_MS = 300_000

/** The measurements of one round of runs. */
export interface Round {
  runs: number
  seconds: number
  /** Processor time of the engine, of Postgres and of the chain, ms a run. */
  cpuMs: { engine: number; postgres: number; chain: number }
  commits: number
  /** Each run’s time from its trigger until it is in a block, ms. */
  includedMs: number[]
  memoryMb: number
}

/** The resource use of an idle installation. */
export interface Idle {
  commits: number
  /** The fraction of one core. */
  core: number
}

/** Processor time that a process has taken, all its threads together, ms. */
function cpuOf(pid: number): number {
  try {
    const ran = readdirSync(`/proc/${pid}/task`).map((task) => readFileSync(`/proc/${pid}/task/${task}/schedstat`, 'utf8').split(' ')[0])
    return ran.reduce((sum, ns) => sum + Number(ns), 0) / 1e6
  } catch {
    return 0
  }
}

// A busy machine must not make a run fail, because the benchmark measures throughput.
const installation = await fixture.openInstallation(
  {
    threads: Number(process.env.THREADS ?? 1),
    // All runs request one host, whose rate limit must not be the bottleneck.
    requestsPerHost: 100_000,
    timeouts: { ...defaultTimeouts, observeMs: 60_000, attestMs: 60_000 },
  },
  fixture.FULL_SIZE,
)
// The tests’ chain writes its whole history to disk every second, which costs more with every run. Each version gets one that does not.
await installation.anvil.stop()
const { stateFile } = installation
installation.anvil = await startAnvil({
  port: installation.anvil.port,
  stateFile,
  saveEveryS: 3_600,
  blockTimeSeconds: 1,
  mixedMining: true,
})
const { engine, source, anvil, settings } = installation
const database = new Client({ connectionString: settings.databaseUrl })
await database.connect()
const ask = async <Row extends object>(text: string, values: unknown[] = []) => (await database.query<Row>(text, values)).rows

async function costs() {
  const backends = await ask<{ pid: number }>('select pid from pg_stat_activity where datname = current_database()')
  const [stats] = await ask<{ commits: number }>(
    'select xact_commit::int as commits from pg_stat_database where datname = current_database()',
  )
  return {
    engine: cpuOf(process.pid),
    postgres: new Map(backends.map(({ pid }) => [pid, cpuOf(pid)])),
    chain: cpuOf(anvil.pid),
    commits: stats?.commits ?? 0,
  }
}

type Costs = Awaited<ReturnType<typeof costs>>

function between(before: Costs, after: Costs) {
  const backends = [...after.postgres].map(([pid, ms]) => ms - (before.postgres.get(pid) ?? 0))
  return {
    engine: after.engine - before.engine,
    postgres: backends.reduce((sum, ms) => sum + ms, 0),
    chain: after.chain - before.chain,
    commits: after.commits - before.commits,
  }
}

interface Ended {
  status: string
  reason: string
  from: number
  to: number
  included: number
}

async function untilSettled(runs: readonly Hex[], everyMs: number): Promise<Ended[]> {
  for (const until = Date.now() + TIMEOUT_MS; ; await sleep(everyMs)) {
    const [count] = await ask<{ n: number }>('select count(*)::int as n from run where ended_ms is null')
    if (count?.n === 0) break
    if (Date.now() > until) throw new Error(`${count?.n} of ${runs.length} runs did not end within ${TIMEOUT_MS / 1000} s.`)
  }
  const ended = await ask<Ended>(
    `select status, reason, created_ms::float as from, ended_ms::float as to,
       (select min(at_ms)::float from event where run_id = run.id and type = 'settlement.included') as included
     from run where id = any($1)`,
    [runs],
  )
  const astray = ended.find(({ status }) => status !== 'settled')
  if (astray) throw new Error(`A run of the benchmark ended ${astray.status}: ${astray.reason}`)
  return ended
}

await engine.start()
const deployments: Hex[] = []
for (let i = 0; i < DEPLOYMENTS; i++) deployments.push(await fixture.deployGraph(installation, fixture.feedGraph(source.origin), MEMBERS))

/** Acts are signed in advance, because signing is the wallet’s work. */
function sign(count: number, among: readonly Hex[] = deployments): () => Promise<Hex[]> {
  const acts = Array.from({ length: count }, (_, i) => installation.owner.act('run', among[i % among.length] ?? '0x'))
  return async () => {
    const started: Promise<Hex>[] = []
    for (const act of acts) {
      started.push(engine.act(act).then(({ run }) => run ?? '0x'))
      // Yield to the event loop between two runs, as with real requests.
      await nextTurn()
    }
    return Promise.all(started)
  }
}

async function round(count: number, among?: readonly Hex[]): Promise<Round> {
  const press = sign(count, among)
  const before = await costs()
  const fromMs = Date.now()
  const ended = await untilSettled(await press(), 200)
  const { commits, ...cpu } = between(before, await costs())
  return {
    runs: count,
    seconds: (Math.max(...ended.map(({ to }) => to)) - fromMs) / 1000,
    cpuMs: { engine: cpu.engine / count, postgres: cpu.postgres / count, chain: cpu.chain / count },
    commits: commits / count,
    includedMs: ended.map(({ included, from }) => included - from),
    memoryMb: process.memoryUsage.rss() / 1e6,
  }
}

const groups = new Map<number, Hex>()

/** Runs one workflow that has the bricks of `feeds` single-feed workflows, and writes their feeds as a group. */
async function groupRound(feeds: number): Promise<Round> {
  const terms = { ...secondGeneration([], { group: true }), validityMs: TIMEOUT_MS }
  const group = groups.get(feeds) ?? (await fixture.deployGraph(installation, manyFeedsGraph(source.origin, feeds), MEMBERS, terms))
  groups.set(feeds, group)
  return round(1, [group])
}

async function idle(seconds: number): Promise<Idle> {
  // Wait until the simulated network has recorded the runs, which it does once a minute, and their garbage is collected.
  await sleep(90_000)
  const before = await costs()
  const fromMs = Date.now()
  await sleep(seconds * 1000)
  const { commits, engine: engineMs } = between(before, await costs())
  const took = Date.now() - fromMs
  // Two of the commits are this measurement’s own queries.
  return { commits: ((commits - 2) / took) * 1000, core: engineMs / took }
}

await untilSettled(await sign(DEPLOYMENTS)(), 50)
console.log('{"ready":true}')
for await (const line of createInterface({ input: process.stdin })) {
  const [what, count] = line.split(' ')
  if (what === 'round') console.log(JSON.stringify(await round(Number(count))))
  else if (what === 'group') console.log(JSON.stringify(await groupRound(Number(count))))
  else if (what === 'idle') console.log(JSON.stringify(await idle(Number(count))))
  else break
}
await database.end()
await installation.close()
process.exit(0)
