import type { Socket } from 'node:net'
import { Client, type ClientConfig } from 'pg'
import { IDENTIFY_BACKEND_SQL, PROBE_AFTER_MS, probeConnections, type WatchedConnection, watchConnection } from './probe'
import { CONNECT_TIMEOUT_MS, POOLER_WAIT_MS, QUERY_TIMEOUT_MS } from './timeouts'

/** Options of a {@link Connection}. */
export interface ConnectionConfig extends ClientConfig {
  /** How long a query may go without an answer. The default is `QUERY_TIMEOUT_MS`. */
  timeoutMs?: number
}

// These settings make Postgres end the work and release the locks of a client that has disappeared. Windows lacks the last one.
const SESSION_SETTINGS_SQL = `set tcp_keepalives_idle = 15; set tcp_keepalives_interval = 5; set tcp_keepalives_count = 3;
  do $$ begin set client_connection_check_interval = 1000; exception when others then null; end $$`

// A proxy can keep a dead client's TCP connection open, so a transaction needs a timeout too. A living client sends heartbeats.
const POOLED_SETTINGS_SQL = `set idle_in_transaction_session_timeout = '30s'`

const KEEPALIVE_AFTER_MS = 15_000
const INSUFFICIENT_PRIVILEGE = '42501'

/** The message is the one that `pg` uses for its own `query_timeout`. */
const TIMEOUT_MESSAGE = 'Query read timeout'

/** Whether a query failed because its answer did not arrive in time. Its statement may have been committed, or may still be. */
export const isQueryTimeout = (error: unknown): boolean => error instanceof Error && error.message === TIMEOUT_MESSAGE

/**
 * A connection to Postgres that never waits for ever. Every connection of the product is one, in a pool or not.
 *
 * Its timeout measures silence, so a transfer of any size goes on while data flows. A connection that times out is closed, because the
 * state of its transaction and its locks is unknown.
 */
export class Connection extends Client implements WatchedConnection {
  timeoutMs: number
  backend: string | undefined
  use: WatchedConnection['use'] = 'unpooled'
  readonly #databaseUrl: string
  #silence = { sinceBytes: 0, ms: 0 }

  constructor({ timeoutMs = QUERY_TIMEOUT_MS, ...config }: ConnectionConfig = {}) {
    super({
      ...config,
      connectionTimeoutMillis: Math.min(config.connectionTimeoutMillis ?? CONNECT_TIMEOUT_MS, CONNECT_TIMEOUT_MS),
      keepAlive: true,
      keepAliveInitialDelayMillis: KEEPALIVE_AFTER_MS,
    })
    this.timeoutMs = timeoutMs
    this.#databaseUrl = config.connectionString ?? ''
    // Without a listener, an error on an idle connection would crash the process. The next query reports the error instead.
    this.on('error', () => {})
    this.once('connect', () => this.#socket.setTimeout(this.#checkIntervalMs).on('timeout', () => this.#onSilence()))
  }

  get #socket(): Socket {
    return this.connection.stream as Socket
  }

  get #checkIntervalMs(): number {
    return Math.min(PROBE_AFTER_MS, this.timeoutMs)
  }

  get isWaiting(): boolean {
    return Reflect.get(this, 'readyForQuery') === false
  }

  get isSilent(): boolean {
    return this.#silence.sinceBytes === this.#bytesTransferred
  }

  get #bytesTransferred(): number {
    return this.#socket.bytesRead + this.#socket.bytesWritten
  }

  get isReading(): boolean {
    return !this.#socket.isPaused()
  }

  get bytesRead(): number {
    return this.#socket.bytesRead
  }

  /** Applies the session's settings, and registers the connection for probes. It is the first call after the login. */
  async prepare(use: WatchedConnection['use']): Promise<void> {
    const { timeoutMs } = this
    this.use = use
    this.timeoutMs = Math.min(timeoutMs, POOLER_WAIT_MS)
    const settings = use === 'unpooled' ? SESSION_SETTINGS_SQL : `${SESSION_SETTINGS_SQL}; ${POOLED_SETTINGS_SQL}`
    const answer = await this.query<{ backend: string }>(`${settings}; ${IDENTIFY_BACKEND_SQL}`).catch((error) => {
      // A hardened server may forbid reading its processes. The connection then relies on its timeout and on TCP keepalives.
      if (error.code !== INSUFFICIENT_PRIVILEGE) throw error
      return this.query<{ backend: string }>(settings)
    })
    this.timeoutMs = timeoutMs
    this.backend = [answer].flat().at(-1)?.rows[0]?.backend
    this.once('end', watchConnection(this.#databaseUrl, this))
  }

  /** Closes the connection at once, and fails its queries. */
  discard(message: string): void {
    // The code marks the error as an outage, which is retried.
    this.#socket.destroy(Object.assign(new Error(message), { code: 'ETIMEDOUT' }))
  }

  #onSilence(): void {
    const socket = this.#socket.setTimeout(this.#checkIntervalMs)
    // A dead server never confirms the end of a connection.
    if (socket.writableEnded) socket.destroy()
    else if (!this.isWaiting) this.#keepTransactionAlive()
    else if (this.#countSilence() >= this.timeoutMs) this.discard(TIMEOUT_MESSAGE)
    else if (this.backend !== undefined) probeConnections(this.#databaseUrl, (config) => new Connection(config))
  }

  /** Counts intervals instead of reading the clock, so that time in which this process did not run is not held against the server. */
  #countSilence(): number {
    const earlierMs = this.isSilent ? this.#silence.ms : 0
    this.#silence = { sinceBytes: this.#bytesTransferred, ms: earlierMs + this.#checkIntervalMs }
    return this.#silence.ms
  }

  #keepTransactionAlive(): void {
    // If the heartbeat fails, the transaction's next statement reports the error.
    if (this.use === 'acquired' && this.getTransactionStatus() === 'T') this.query('').catch(() => {})
  }
}
