// One installation of `bench burst`, in a process of its own. It is built with each version’s engine, so it imports only what the releases
// have too. Its arguments are `PHAT_HOST_RATE` and the due times.
import { setImmediate as nextTurn, setTimeout as sleep } from 'node:timers/promises'
import { Client } from 'pg'
import type { Hex } from 'viem'
import * as fixture from '../runtime/testing/installation.fixture'

const DEPLOYMENTS = 500
const MEMBERS = 4
/** The sustained rate is measured on a few feeds, as in `bench engine`, so that it includes no cost of having many. */
const MANUAL_DEPLOYMENTS = 6
const TIMEOUT_MS = 480_000

/** The measurements of runs that were started together. */
export interface Burst {
  /** The time until the last run had ended. */
  seconds: number
  settled: number
  /** The longest delay that the scheduler’s jitter gave a run. */
  jitterSeconds: number
  /** The engine’s processor time for each run. */
  cpuMs: number
}

/** The first scheduled round, and each later one with as many manual runs that followed it. */
export interface BurstRounds {
  first: Burst
  later: { scheduled: Burst; manual: Burst }[]
}

const [requestsPerHost = 0, firstMs = 0, ...laterMs] = process.argv.slice(2).map(Number)
// PHAT_BENCH_PUNCTUAL=1 switches off schedule jitter for every deployment.
const punctual = process.env.PHAT_BENCH_PUNCTUAL === '1'
const installation = await fixture.openInstallation({ requestsPerHost }, fixture.FULL_SIZE)
const { engine, source, owner, settings } = installation
const database = new Client({ connectionString: settings.databaseUrl })

/** Waits until `count` runs that were due since `fromMs` have ended. */
async function measure(fromMs: number, count: number, start?: () => Promise<unknown>): Promise<Burst> {
  const before = process.cpuUsage()
  await start?.()
  let jitterMs = 0
  while (Date.now() < fromMs + TIMEOUT_MS) {
    await sleep(250)
    const { rows } = await database.query<{ ended: number; settled: number; endedMs: number; jitterMs: number | null }>(
      `select count(ended_ms)::int as ended, count(*) filter (where status = 'settled')::int as settled, max(ended_ms)::float as "endedMs",
         max(wake_ms - created_ms) filter (where status = 'due')::float as "jitterMs"
       from run where due_ms >= $1`,
      [fromMs],
    )
    const [found] = rows
    jitterMs = Math.max(jitterMs, found?.jitterMs ?? 0)
    if (found?.ended !== count) continue
    const { user, system } = process.cpuUsage(before)
    const cpuMs = (user + system) / 1000 / count
    return { seconds: (found.endedMs - fromMs) / 1000, settled: found.settled, jitterSeconds: jitterMs / 1000, cpuMs }
  }
  throw new Error(`Some of ${count} runs did not end within ${TIMEOUT_MS / 1000} s.`)
}

async function measureScheduled(dueMs: number): Promise<Burst> {
  if (Date.now() > dueMs) throw new Error('The previous step lasted beyond the next due time. Run the benchmark on an idle machine.')
  await sleep(dueMs - Date.now())
  return measure(dueMs, DEPLOYMENTS)
}

async function deploy(count: number, trigger?: Parameters<typeof fixture.feedGraph>[1]): Promise<Hex[]> {
  const graph = fixture.feedGraph(source.origin, trigger)
  const ids: Hex[] = []
  while (ids.length < count) {
    const length = Math.min(20, count - ids.length)
    ids.push(...(await Promise.all(Array.from({ length }, () => fixture.deployGraph(installation, graph, MEMBERS, { stakePha: 10 })))))
  }
  return ids
}

function pressRuns(deployments: readonly Hex[], count: number): Promise<Burst> {
  const acts = Array.from({ length: count }, (_, i) => owner.act('run', deployments[i % deployments.length] ?? '0x'))
  return measure(Date.now(), count, async () => {
    const started: Promise<unknown>[] = []
    for (const act of acts) {
      started.push(engine.act(act))
      await nextTurn()
    }
    await Promise.all(started)
  })
}

/** Runs the deployments that have never settled, a few at a time, so that no later round has to create a feed. */
async function createMissingFeeds(untilMs: number) {
  while (Date.now() < untilMs) {
    const { rows } = await database.query<{ id: Hex }>(
      `select id from deployment except select deployment_id from run where status = 'settled' limit 40`,
    )
    if (rows.length === 0) return
    await pressRuns(
      rows.map(({ id }) => id),
      rows.length,
    )
  }
}

// The benchmark stops its Postgres right after this signal, so only the chain is left to stop.
process.once('SIGTERM', () => void installation.anvil.stop().finally(() => process.exit(1)))
try {
  await database.connect()
  await engine.start()
  const expression = `${[firstMs, ...laterMs].map((ms) => new Date(ms).getUTCMinutes()).join(',')} * * * *`
  await deploy(DEPLOYMENTS, { brick: 'cron', config: { expression, timeZone: 'UTC', punctual } })
  const manual = await deploy(MANUAL_DEPLOYMENTS)
  await pressRuns(manual, MANUAL_DEPLOYMENTS)
  const result: BurstRounds = { first: await measureScheduled(firstMs), later: [] }
  await createMissingFeeds(laterMs[0] ?? 0)
  for (const dueMs of laterMs) result.later.push({ scheduled: await measureScheduled(dueMs), manual: await pressRuns(manual, DEPLOYMENTS) })
  console.log(JSON.stringify(result))
} finally {
  await database.end()
  await installation.close()
}
process.exit(0)
