import { spawn } from 'node:child_process'
import { closeSync, openSync, readFileSync, renameSync, statSync } from 'node:fs'
import net from 'node:net'
import path from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import pg from 'pg'
import { errorCode } from '../errors'
import { freePort } from '../ports'
import { groupCpuMs, isAlive } from '../processes'
import { createWatchdog, PING_TIMEOUT_MS, type Watchdog } from '../watchdog'
import { executable } from './binaries'
import { type Cluster, provideCluster } from './cluster'
import { connectionUrl, DATABASE } from './connection-url'
import { readPidFile } from './pid-file'

interface Server {
  port: number
  pid: number
  /** Whether the server was already running. */
  reused: boolean
  exited: Promise<void>
}

export interface Postgres extends Server {
  url: string
  stop: () => Promise<void>
  ping: () => Promise<void>
  kill: () => Promise<void>
}

interface PostgresOptions {
  /** The folder for the password, the log and normally the data. */
  dir: string
  /** By default, any free port. */
  port?: number
  /** Without `port`, the port to try first. Another program may take it while the cluster is being created. */
  preferredPort?: number
  /** The database that `url` names. It is created if it does not exist. */
  database?: string
  /** Overrides of postgresql.conf parameters. */
  settings?: Record<string, string>
  /** Called with the process id right after the spawn, before the server is ready, and with undefined when it has exited. */
  onPid?: ((pid: number | undefined) => void) | undefined
}

const MAX_LOG_BYTES = 5_000_000
const START_TIMEOUT_MS = 30_000
const QUERY_TIMEOUT_MS = 150_000
const INVALID_PASSWORD = '28P01'

async function query(url: string, sql: string, values?: unknown[]): Promise<Record<string, unknown>[]> {
  // A server that is not ready refuses at once. One that is ready can take seconds to fork and authenticate on an overloaded machine.
  const client = new pg.Client({ connectionString: url, connectionTimeoutMillis: START_TIMEOUT_MS, query_timeout: QUERY_TIMEOUT_MS })
  client.on('error', () => {})
  try {
    await client.connect()
    return (await client.query(sql, values)).rows
  } finally {
    await client.end().catch(() => {})
  }
}

/** Checks that the server on `port` accepts connections and serves this cluster rather than another one. */
async function probe({ data, password }: Cluster, port: number): Promise<'ready' | 'not ready' | 'wrong password'> {
  try {
    const [row] = await query(connectionUrl(password, port, 'postgres'), `select current_setting('data_directory') as data`)
    return path.resolve(String(row?.data)) === path.resolve(data) ? 'ready' : 'not ready'
  } catch (error) {
    return errorCode(error) === INVALID_PASSWORD ? 'wrong password' : 'not ready'
  }
}

const SSL_REQUEST = Buffer.from('0000000804d2162f', 'hex')

/**
 * The liveness probe, which asks whether the server supports TLS. Unlike a query, that needs no lock, free connection slot or disk access,
 * and also works during crash recovery.
 */
export function pingServer(port: number): Promise<void> {
  return new Promise((resolve, reject) => {
    const socket = net.connect({ host: '127.0.0.1', port, timeout: PING_TIMEOUT_MS })
    socket.on('error', reject).on('close', () => reject(new Error('Postgres did not respond.')))
    socket.on('timeout', () => socket.destroy())
    socket.once('data', () => {
      resolve()
      socket.end()
    })
    socket.write(SSL_REQUEST)
  })
}

const wrongPasswordError = ({ data }: Cluster) =>
  new Error(`The database in ${data} rejects the password stored beside it. Restore that file, or remove the folder to start from scratch.`)

const sizeOf = (file: string) => statSync(file, { throwIfNoEntry: false })?.size ?? 0

function openLog(logFile: string): number {
  if (sizeOf(logFile) > MAX_LOG_BYTES) renameSync(logFile, `${logFile}.1`)
  return openSync(logFile, 'a', 0o600)
}

const tail = (logFile: string) => readFileSync(logFile, 'utf8').trimEnd().split('\n').slice(-6).join('\n')

/**
 * Spawns the server and waits until it is ready. Returns undefined if it exits first, which it does while processes of a killed server
 * still hold the lock file or the shared memory.
 */
async function launch(cluster: Cluster, port: number, logFile: string, { settings, onPid }: PostgresOptions): Promise<Server | undefined> {
  const { data, native, user } = cluster
  const all = { listen_addresses: '127.0.0.1', unix_socket_directories: '', max_connections: '200', shared_buffers: '128MB', ...settings }
  const args = ['-D', data, '-p', String(port), ...Object.entries(all).flatMap(([key, value]) => ['-c', `${key}=${value}`])]
  const out = openLog(logFile)
  const child = spawn(executable(native, 'postgres'), args, { ...user, cwd: data, detached: true, stdio: ['ignore', out, out] })
  closeSync(out)
  onPid?.(child.pid)
  let hasExited = false
  const exited = new Promise<void>((resolve) => {
    const onExit = () => {
      hasExited = true
      onPid?.(undefined)
      resolve()
    }
    child.once('exit', onExit)
    child.once('error', onExit)
  })
  child.unref()
  while (!hasExited) {
    // If a program that never answers has the port, the server exits long before the probe times out.
    const status = await Promise.race([probe(cluster, port), exited])
    if (child.pid !== undefined && status === 'ready') return { port, pid: child.pid, reused: false, exited }
    // Another Postgres on this port rejects the password too. In that case the new server cannot bind, and exits during this wait.
    await Promise.race([exited, sleep(status === 'not ready' ? 20 : 500)])
    if (status === 'wrong password' && !hasExited && child.pid !== undefined) {
      await stopServer(child.pid)
      throw wrongPasswordError(cluster)
    }
  }
  return undefined
}

async function pollUntilExited(pid: number): Promise<void> {
  while (isAlive(pid)) await sleep(100)
}

/** Sends a signal, and returns whether the process exited within the timeout. */
async function signalAndWait(pid: number, signal: NodeJS.Signals, timeoutMs: number): Promise<boolean> {
  try {
    process.kill(pid, signal)
  } catch {
    return true
  }
  for (const start = Date.now(); Date.now() - start < timeoutMs; await sleep(20)) if (!isAlive(pid)) return true
  return false
}

/** Escalates from a fast shutdown to an immediate one (no checkpoint, so the next start runs crash recovery), and then to SIGKILL. */
async function stopServer(pid: number): Promise<void> {
  if (await signalAndWait(pid, 'SIGINT', 5_000)) return
  if (await signalAndWait(pid, 'SIGQUIT', 2_000)) return
  await signalAndWait(pid, 'SIGKILL', 2_000)
}

/**
 * Ends a hung server. SIGKILL alone would leave its hung backends, whose shared memory keeps a new server from starting. So a stopped
 * server is continued for an immediate shutdown, in which it kills them after five seconds.
 */
export async function killServer(pid: number): Promise<void> {
  await signalAndWait(pid, 'SIGCONT', 0)
  if (!(await signalAndWait(pid, 'SIGQUIT', 15_000))) await signalAndWait(pid, 'SIGKILL', 2_000)
}

/** Starts the embedded Postgres on loopback, or reuses the server that is already running on the same data. */
export async function startPostgres(options: PostgresOptions): Promise<Postgres> {
  const { port, database = DATABASE } = options
  const dir = path.resolve(options.dir)
  const cluster = provideCluster(dir)
  const logFile = path.join(dir, 'postgres.log')

  async function withDatabase(server: Server): Promise<Postgres> {
    const adminUrl = connectionUrl(cluster.password, server.port, 'postgres')
    const [existing] = await query(adminUrl, 'select 1 from pg_database where datname = $1', [database])
    if (existing === undefined) await query(adminUrl, `create database "${database.replaceAll('"', '""')}"`)
    return {
      ...server,
      url: connectionUrl(cluster.password, server.port, database),
      stop: () => stopServer(server.pid),
      ping: () => pingServer(server.port),
      kill: () => killServer(server.pid),
    }
  }

  let { preferredPort } = options
  let recovery: Watchdog | undefined
  for (const start = Date.now(); recovery !== undefined || Date.now() - start < START_TIMEOUT_MS; await sleep(100)) {
    const running = readPidFile(cluster.data)
    if (running !== undefined) {
      const status = await probe(cluster, running.port)
      if (status === 'wrong password') throw wrongPasswordError(cluster)
      if (status === 'ready') return withDatabase({ ...running, reused: true, exited: pollUntilExited(running.pid) })
      // Crash recovery can take long, so the timeout is suspended while the server makes progress.
      recovery ??= createWatchdog(() => ({ output: sizeOf(logFile), cpuMs: groupCpuMs(running.pid) }))
      if (recovery.check() !== undefined) break
      continue
    }
    recovery = undefined
    const server = await launch(cluster, port || preferredPort || (await freePort()), logFile, options)
    if (server !== undefined) return withDatabase(server)
    const output = tail(logFile)
    // "could not create lock file" and "could not write lock file" indicate a full disk, which a retry does not fix.
    const isOldServerExiting = /(?<!could not \w+ )lock file|pre-existing shared memory/.test(output)
    const isPortTaken = /could not create any TCP\/IP sockets/.test(output)
    if (isPortTaken) preferredPort = undefined
    if (!isOldServerExiting && !(isPortTaken && !port)) break
  }
  throw new Error(`Postgres did not start. Its log ${logFile} ends with:\n${tail(logFile)}`)
}
