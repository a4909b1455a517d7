import { once } from 'node:events'
import { existsSync } from 'node:fs'
import path from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { parseArgs } from 'node:util'
import { Fault } from '../../../bricks/kit'
import { systemClock } from '../../adapters/clock/system-clock'
import { checkSessionMode } from '../../adapters/prisma/detect-pooler'
import { connectOrExplain } from '../../adapters/prisma/open-connection'
import { openSharedPool } from '../../adapters/prisma/pool'
import { checkWorkersRole } from '../../adapters/prisma/schema/workers-role'
import { fitConnections } from '../../host/start/database/fit-connections'
import { releaseMemoryWhenIdle } from '../../host/start/idle-memory'
import { startEngine } from '../../host/start/start-engine'
import { restoreMarkerPath } from '../../host/supervisor/data-dir'
import { recordEngineVariables } from '../../host/supervisor/required-variables'
import { type Backlog, watchBacklog } from '../../host/telemetry/backlog'
import { createEngineMetrics } from '../../host/telemetry/engine-metrics'
import { openEnginePort } from '../../host/telemetry/engine-port'
import { checkLogSettings, log, warn } from '../../host/telemetry/log'
import { watchReadiness } from '../../host/telemetry/readiness'
import type { RunWatcher } from '../../interfaces'
import { hasStuckLoop } from '../../runtime/async/stuck-loops'
import { type Engine, openEngine, settingsFromEnv } from '../../server'
import { type Command, EXIT } from '../command'
import { followMigrations } from '../follow-migrations'
import { withRunningServiceUrls, workersUrlIn } from '../local-parts'
import { awaitShutdown } from '../terminal/await-shutdown'
import { exitWithError } from '../terminal/exit-with-error'
import { stopSignal } from '../terminal/stop-signal'

const help = `Usage: phat engine [--follow-migrations]

Runs the engine, which schedules runs, runs the workers and sends transactions. Any number of engines can share one database.
SIGTERM or Ctrl-C drains it: it starts no new runs, finishes those in progress, and exits. A second signal, more than a second later, ends it at once.
It waits at most ten minutes for its runs, and 15 seconds for anything else.
On another machine, first run “phat restore” on a file from “phat pack-engine” to install the keys and addresses.
It finds the database and the chain of a running “phat start” through PHAT_DIR.

Options:
  --follow-migrations    wait until the database is migrated, and drain and exit when “phat migrate” is about to change it

Environment:
  DATABASE_URL           a migrated Postgres database
  WORKERS_DATABASE_URL   the same database with the workers’ own role (default: DATABASE_URL)
  PHAT_DB_CONNECTIONS    max database connections of one engine and one web process together (default: what the database allows)
  PHAT_DIR               the folder with keys and settings (default: .phat)
  CHAIN_RPC_URL          the chain that “phat setup” deployed to
  ENGINE_PORT            the port for /healthz, /readyz, /metrics and /health (default: any free port)
  ENGINE_HOST            the address to listen on (default: 127.0.0.1)
  PHAT_LOG_FORMAT        text, or json for one object per line (default: text)
  PHAT_RELAYER_SIGNER    a remote signer for the account PHAT_RELAYER_ADDRESS (default: the key in PHAT_DIR)
  PHAT_FAULTS            the number of faulty members in each committee, such as {"lie":1}
  PHAT_WORKER_FAULTS     the percentage of all workers that are faulty, such as {"lie":5} (default: the setting on the Strikes page)
  PHAT_THREADS           the number of worker threads (default: 2)
  PHAT_HOST_RATE         max requests per second to one host, across all workers (default: 100)
  PHAT_ALLOW_HOSTS       private addresses that workers may reach, such as 127.0.0.1:8080 (default: none)
  PHAT_PROXY_URL         the HTTP proxy for outgoing connections, such as http://proxy.internal:3128 (default: none)
  PHAT_PROXY_BYPASS      hosts that are reached without the proxy (default: only this machine)
  PHAT_PROXY_GUARD       “proxy” leaves it to the proxy to refuse private addresses (default: local)
  PHAT_IGNORE_BODY_ERRORS
                         hosts whose 2xx responses always count as sent, for Notify’s webhooks and, if set there, HTTP send (default: none)
  PHAT_RUNS_AT_ONCE      max concurrent scheduled runs across all engines; further ones are queued (default: 500)
  PHAT_NETWORK_BLOCK_MS  the block time of the simulated network (default: 12000)
  PHAT_KEEP_DETAILS      how long run details are stored, such as “30 days” (default: the value in Settings)`

/** `phat engine`: runs until it receives a stop signal. */
export const command: Command = {
  help,
  async run(args) {
    const { values } = parseArgs({ args, options: { 'follow-migrations': { type: 'boolean', default: false } } })
    checkLogSettings()
    try {
      await defaultToRunningServices(process.env)
      await checkKeysAndDatabase()
      await runUntilStopped(values['follow-migrations'])
    } catch (error) {
      exitWithError(error)
    }
    // Idle connections in libraries would delay the exit.
    process.exit(EXIT.ok)
  },
}

const STUCK_CHECK_MS = 60_000

async function runUntilStopped(followsMigrations: boolean): Promise<void> {
  let engine: Engine | undefined
  let running: Awaited<ReturnType<Engine['start']>> | undefined
  let isDraining = false
  let backlog: Backlog | undefined
  const readiness = watchReadiness({
    databaseAnswers: async () => engine?.databaseAnswers() ?? false,
    dispatcherProblem: async () => running?.dispatcherProblem?.(),
  })
  const metrics = createEngineMetrics({ readiness, backlog: async () => backlog?.read() })
  // The port opens first, so that an engine that waits for its chain or a migration passes its liveness probe.
  const port = await openEnginePort(
    {
      state: () => (isDraining ? 'draining' : engine ? 'running' : 'starting'),
      isStuck: () => hasStuckLoop(systemClock),
      readiness,
      health: async () => ({ ...(await engine?.health()), nodes: await engine?.nodeFigures() }),
      metrics,
    },
    process.env.ENGINE_HOST || '127.0.0.1',
    process.env.ENGINE_PORT || '0',
  )
  try {
    const { databaseUrl, workersUrl, localUrl } = settingsFromEnv()
    // A supervisor has done this for all its processes.
    if (!localUrl)
      process.env.PHAT_DB_CONNECTIONS = await fitConnections(databaseUrl, process.env, { followsMigrations, isAlone: false, log: warn })
    const migration = new AbortController()
    // An engine that is still starting has no runs to finish.
    if (followsMigrations) await followMigrations(databaseUrl, () => (engine ? migration.abort() : process.exit(EXIT.ok)))
    if (workersUrl !== databaseUrl) {
      await checkWorkersRole(workersUrl, databaseUrl)
      // The journal needs only prepared statements, which some poolers support in transaction mode.
      await checkSessionMode(workersUrl, 'WORKERS_DATABASE_URL').catch((error: Error) => warn(error.message))
    }
    engine = await startOnceChainAnswers(metrics)
    running = await engine.start()
    backlog = watchBacklog({ tallies: engine.tallies, isHostLimited: () => running?.isHostLimited?.() ?? false })
    recordEngineVariables(settingsFromEnv().phatDir, process.env)
    log('notice', `The engine runs; its health is at ${port.url}/health`)
    releaseMemoryWhenIdle()
    // A stuck loop is logged even if nobody asks the probes.
    setInterval(() => hasStuckLoop(systemClock), STUCK_CHECK_MS).unref()
    await Promise.race([stopSignal(), once(migration.signal, 'abort')])
    isDraining = true
    log(
      'notice',
      'The engine is draining: it finishes the runs in progress and starts no new ones. Signal it again to exit immediately. No run is lost either way.',
    )
    const hasStopped = await awaitShutdown(systemClock, engine.close(), () => running?.hasRuns?.() ?? false)
    if (!hasStopped) warn('The engine exits without waiting any longer for its loops and connections. No run is lost.')
  } finally {
    port.close()
  }
}

/** Beside a running `phat start`, the engine defaults to its embedded database, the workers’ role there, and its local chain. */
async function defaultToRunningServices(env: NodeJS.ProcessEnv): Promise<void> {
  const { DATABASE_URL, CHAIN_RPC_URL } = withRunningServiceUrls(env)
  if (CHAIN_RPC_URL) env.CHAIN_RPC_URL = CHAIN_RPC_URL
  if (env.DATABASE_URL || !DATABASE_URL) return
  env.DATABASE_URL = DATABASE_URL
  env.WORKERS_DATABASE_URL ||= (await workersUrlIn(path.resolve(env.PHAT_DIR || '.phat'), DATABASE_URL)) ?? DATABASE_URL
}

/** Checks that the key file exists, because an engine must never generate its own, and that the database accepts connections. */
async function checkKeysAndDatabase(): Promise<void> {
  const phatDir = path.resolve(process.env.PHAT_DIR || '.phat')
  if (!existsSync(path.join(phatDir, 'keys.json')) || existsSync(restoreMarkerPath(phatDir)))
    throw new Fault('vault_missing', `${phatDir} does not contain the engine’s keys and settings.`, {
      remedy: 'Run “npx --no-install phat pack-engine FILE” on the web app’s machine, then “npx --no-install phat restore FILE” here.',
    })
  await (await connectOrExplain(settingsFromEnv().databaseUrl)).end()
}

const CHAIN_RETRY_MS = 5_000

/** Starts the engine, and retries for as long as the first chain is unreachable. */
async function startOnceChainAnswers(metrics: RunWatcher): Promise<Engine> {
  const { databaseUrl, connectionPlan } = settingsFromEnv()
  const pool = connectionPlan && openSharedPool(databaseUrl, connectionPlan.enginePool)
  for (let lastMessage = ''; ; ) {
    const engine = openEngine(settingsFromEnv(), { pool, run: (...given) => startEngine(...given, metrics) })
    try {
      await engine.start()
      return engine
    } catch (error) {
      await engine.close()
      const { code, message, remedy } = Fault.from(error)
      if (code !== 'chain_unreachable') throw error
      // A blank line is a heartbeat for the supervisor.
      if (message === lastMessage) console.error('')
      else warn(`${message} ${remedy} The engine starts as soon as it responds.`)
      lastMessage = message
    }
    await sleep(CHAIN_RETRY_MS)
  }
}
