// The services and one-off steps that the supervisor starts, each with its readiness and liveness probes.
import { execFile } from 'node:child_process'
import { randomBytes } from 'node:crypto'
import { existsSync, readFileSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { promisify } from 'node:util'
import { Fault } from '../../../bricks/kit/fault'
import { hasMembers } from '../../adapters/prisma/schema/database-occupancy'
import { readMaxConnections } from '../start/database/connection-plan'
import { fitConnections } from '../start/database/fit-connections'
import { provideDatabase } from '../start/database/provide-database'
import { applyBasePath } from './base-path'
import { isChainReachable } from './chain/rpc'
import { startChain } from './chain/start-chain'
import { type Child, startChild, waitForExit, waitUntilReady } from './child'
import { savePort } from './data-dir'
import { StartupError } from './errors'
import { httpRequest, pingHttp } from './http-request'
import type { Env, StartOptions } from './options'
import { startPostgres } from './postgres/start-postgres'
import type { RunningService } from './restart'
import { TOKEN_UNSET } from './warnings'
import type { WatchdogOptions } from './watchdog'

export interface ServiceContext {
  options: StartOptions
  /** Environment variables for child processes. Each service adds its address here for those that start after it. */
  env: Env
  portFor: (service: string) => Promise<number>
  /**
   * Records a service's process; `pid` is undefined once it has exited. `mark` is a substring of its command line, by which the next start
   * recognises and stops an orphan. An orphan without a mark (Postgres) is reused instead.
   */
  trackPid: (service: string, pid: number | undefined, mark?: string) => void
  /** Forwards a line of a service's output. */
  echo: (service: string, line: string) => void
  /** Prints a timestamped message about a service. */
  log: (service: string, message: string) => void
}

/** Spawns a Node.js process that logs to `logs/NAME.log`. */
export function startNode(
  { options, trackPid, echo, log }: ServiceContext,
  name: string,
  args: string[],
  env: NodeJS.ProcessEnv,
  mark: string,
) {
  const child = startChild({
    name,
    file: process.execPath,
    args,
    env,
    cwd: options.root,
    logFile: path.join(options.home, 'logs', `${name}.log`),
    isStructured: name === 'engine' || name === 'web',
    echo: (line) => echo(name, line),
    log: (message) => log(name, message),
  })
  trackPid(name, child.pid, mark)
  void child.exited.then(() => trackPid(name, undefined, mark))
  return child
}

export async function startDatabase({ options, portFor, env, trackPid }: ServiceContext): Promise<RunningService> {
  // A restart must use the same port, because other services already have the URL.
  const port = env.DATABASE_URL === undefined ? await portFor('postgres') : Number(new URL(env.DATABASE_URL).port)
  const server = await startPostgres({ dir: path.join(options.home, 'postgres'), port, onPid: (pid) => trackPid('database', pid) })
  trackPid('database', server.pid)
  void server.exited.then(() => trackPid('database', undefined))
  if (server.port !== port) savePort(options.home, 'postgres', server.port)
  env.DATABASE_URL = server.url
  return { ...server, detail: `Postgres on port ${server.port}${server.reused ? ', found running' : ''}` }
}

function workersPassword(home: string): string {
  const file = path.join(home, 'workers-password')
  if (!existsSync(file)) writeFileSync(file, randomBytes(24).toString('hex'), { mode: 0o600 })
  return readFileSync(file, 'utf8').trim()
}

/** Checks the cap on connections, and fits it to an external database. The embedded one has enough for any installation. */
export async function capConnections({ options, env, log }: ServiceContext): Promise<void> {
  try {
    readMaxConnections(process.env)
    if (options.databaseUrl === undefined) return
    const fit = { followsMigrations: false, isAlone: options.engine, log: (message: string) => log('database', message) }
    env.PHAT_DB_CONNECTIONS = await fitConnections(options.databaseUrl, process.env, fit)
  } catch (error) {
    throw error instanceof Fault ? new StartupError(`${error.message} ${error.remedy}`) : error
  }
}

/** Applies pending migrations and creates the workers' database role. Returns a summary for the log. */
export async function migrate({ options, env, log }: ServiceContext): Promise<string> {
  const { root, home, workersDatabaseUrl } = options
  const heartbeat = setInterval(() => log('migrations', 'still running: a database with many runs takes minutes'), 10_000)
  const { applied, workersUrl } = await provideDatabase(String(env.DATABASE_URL), {
    migrationsDir: path.join(root, 'prisma/migrations'),
    workersUrl: workersDatabaseUrl,
    workersPassword: workersDatabaseUrl === undefined ? workersPassword(home) : undefined,
  }).finally(() => clearInterval(heartbeat))
  const separateUrl = workersDatabaseUrl ?? workersUrl
  env.WORKERS_DATABASE_URL = separateUrl ?? env.DATABASE_URL
  const changes = applied === 0 ? 'up to date' : `${applied} applied`
  return separateUrl === undefined ? `${changes}; workers share its user, which may not create another` : changes
}

export async function startLocalChain({ options, portFor, trackPid, log, env }: ServiceContext): Promise<RunningService> {
  const chain = await startChain({
    dir: path.join(options.home, 'chain'),
    port: await portFor('chain'),
    logFile: path.join(options.home, 'logs/chain.log'),
    onPid: (name, pid) => trackPid(name, pid, 'anvil'),
    log: (message) => log('chain', message),
  })
  env.CHAIN_RPC_URL = chain.url
  return chain
}

/**
 * Checks an external chain. If contracts have been deployed, an unreachable chain is taken for an outage and startup continues. Otherwise
 * the URL may be wrong, so startup fails.
 */
export async function checkChain(url: string, home: string): Promise<string> {
  // A request can time out before it is sent: on a loaded machine, or while this process is blocked copying the Postgres binaries.
  for (let attempt = 0; attempt < 5; attempt++) if (await isChainReachable(url)) return `external, ${url}`
  if (existsSync(path.join(home, 'contracts.json'))) return `external, ${url}, not responding yet`
  throw new Error(`No EVM chain responds at ${url}. Start it, correct CHAIN_RPC_URL, or unset it for the local chain.`)
}

/** Watchdog options that log the progress of a slow child under its name. */
const logProgress = ({ log }: ServiceContext, { name }: Child) => ({ log: (message: string) => log(name, message) })

export async function runToCompletion(child: Child, remedy: string, watchdog?: WatchdogOptions): Promise<void> {
  const reason = await waitForExit(child, watchdog)
  if (reason !== 'exit code 0') throw new Error(`${child.name} failed (${reason}). ${remedy} Its log: ${child.logFile}`)
}

/** Runs `phat setup`, which creates missing keys and deploys missing contracts. Returns the anchor's address for the log. */
export async function setUp(context: ServiceContext): Promise<string | undefined> {
  let anchor: string | undefined
  const echo = (service: string, line: string) => {
    // The command prints its result as one line of JSON. All other lines are for the user.
    if (line.startsWith('{')) anchor = JSON.parse(line).anchor
    else context.echo(service, line)
  }
  // An external engine may have its own keys, so setup must not claim the database: the first engine to connect does.
  const env = { ...process.env, ...context.env, ...(context.options.engine ? {} : { DATABASE_URL: '' }) }
  const child = startNode({ ...context, echo }, 'setup', ['phat.mjs', 'setup', '--first'], env, 'phat.mjs')
  await runToCompletion(child, 'See its output above.', logProgress(context, child))
  return anchor === undefined ? undefined : `anchor ${anchor}`
}

/** Chooses the engine's address in advance, so that the web app can start before the engine. */
export async function assignEngineAddress({ env, portFor }: ServiceContext): Promise<void> {
  const { ENGINE_HOST: host, ENGINE_PORT: port } = process.env
  // ENGINE_PORT without ENGINE_HOST is ignored, because it may be meant for a second engine on this machine.
  env.ENGINE_PORT = host && port && port !== '0' ? port : String(await portFor('engine'))
  env.ENGINE_URL = `http://${connectableHost(host || '127.0.0.1')}:${env.ENGINE_PORT}`
}

/**
 * By default, glibc raises both thresholds whenever a large block is freed, up to 64 MB, and then keeps that much free memory for each
 * thread. Other C libraries ignore these variables.
 */
const MALLOC_DEFAULTS = { MALLOC_MMAP_THRESHOLD_: '1048576', MALLOC_TRIM_THRESHOLD_: '2097152' }

const probe = (url: string) => httpRequest(url, { timeoutMs: 10_000, isOwn: true })

export async function startEngine(context: ServiceContext): Promise<RunningService> {
  const { env } = context
  const childEnv: NodeJS.ProcessEnv = { ...MALLOC_DEFAULTS, ...process.env, NODE_ENV: 'production', ...env }
  const child = startNode(context, 'engine', ['phat.mjs', 'engine'], childEnv, 'phat.mjs')
  await waitUntilReady(child, async () => (await probe(`${env.ENGINE_URL}/health`)).status === 200, logProgress(context, child))
  return { ...child, ping: () => pingHttp(`${env.ENGINE_URL}/healthz`, { needsOk: true }), detail: `port ${env.ENGINE_PORT}` }
}

const NEXT = 'node_modules/next/dist/bin/next'
/** This script exists only in a clone. An installed package reads no `.env` files. */
const LOAD_ENV_FILES = './scripts/load-env-files.mjs'

/** Refuses to start an installation with members if its web app would have no access token, which a clone may set in a `.env` file. */
export async function checkAccessToken(databaseUrl: string, { root, dev }: Pick<StartOptions, 'root' | 'dev'>, env: Env): Promise<void> {
  if (env.PHAT_ACCESS_TOKEN || !(await hasMembers(databaseUrl))) return
  if (!existsSync(path.join(root, LOAD_ENV_FILES))) throw new StartupError(TOKEN_UNSET)
  const webEnv: NodeJS.ProcessEnv = { ...env, NODE_ENV: dev ? 'development' : 'production' }
  const args = ['--input-type=module', '--eval', `import '${LOAD_ENV_FILES}'; process.exit(process.env.PHAT_ACCESS_TOKEN ? 0 : 1)`]
  await promisify(execFile)(process.execPath, args, { cwd: root, env: webEnv }).catch(() => {
    throw new StartupError(TOKEN_UNSET)
  })
}

export async function startWeb(context: ServiceContext, port: number): Promise<RunningService> {
  const { options } = context
  // The web app signs nothing, so it gets no credentials of the workers or the relayer.
  const {
    WORKERS_DATABASE_URL: _,
    PHAT_RELAYER_KEY: _key,
    PHAT_RELAYER_SIGNER: _signer,
    ...inherited
  }: Env = { ...process.env, ...context.env }
  const env: NodeJS.ProcessEnv = {
    ...MALLOC_DEFAULTS,
    ...inherited,
    // Proxies and clients keep idle connections for about a minute. If the server closed one first, a request sent at that moment would fail.
    KEEP_ALIVE_TIMEOUT: inherited.KEEP_ALIVE_TIMEOUT ?? '75000',
    NEXT_TELEMETRY_DISABLED: '1',
    NODE_ENV: options.dev ? 'development' : 'production',
    HOSTNAME: options.host,
    PORT: String(port),
    BASE_PATH: options.basePath,
    // The web app cannot locate these programs itself, because under a base path it runs from a copy in the data folder.
    PHAT_SERVER_PROGRAM: path.join(options.root, 'dist/server.js'),
    PHAT_JOB_PROGRAM: path.join(options.root, options.dev ? 'scripts/dev-job.mjs' : 'dist/job.js'),
  }
  const preload = existsSync(path.join(options.root, LOAD_ENV_FILES)) ? ['--import', LOAD_ENV_FILES] : []
  const server = () => applyBasePath(path.join(options.root, 'dist/web'), path.join(options.home, 'web'), options.basePath)
  const args = options.dev
    ? [NEXT, 'dev', '--hostname', options.host, '--port', String(port)]
    : ['--title=next-server', ...preload, await server()]
  // Next.js changes its process title to "next-server (VERSION)", so the mark has to match that.
  const child = startNode(context, 'web', args, env, options.dev ? 'next' : 'next-server')
  const url = `http://${connectableHost(options.host)}:${port}${options.basePath}`
  // Any status means that the server is up: it may demand the access token, or report that another service is down.
  await waitUntilReady(child, async () => (await probe(`${url}/api/v1/health`)).status > 0, logProgress(context, child))
  // The development server holds requests for as long as it compiles.
  return options.dev ? child : { ...child, ping: () => pingHttp(`${url}/healthz`) }
}

/** The host to put in a URL to reach, from this machine, a server that listens on `host`. */
export function connectableHost(host: string): string {
  if (host === '0.0.0.0') return '127.0.0.1'
  if (host === '::') return '[::1]'
  return host.includes(':') ? `[${host}]` : host
}
