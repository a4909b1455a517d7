import { Pool, type PoolClient, type PoolConfig, type QueryConfig } from 'pg'
import { Connection } from './connection'
import { QUERY_TIMEOUT_MS } from './timeouts'

export type { Pool }

/** Options of a pool. */
export interface PoolOptions {
  max: number
  /** How long a query waits for a free connection. The default is the timeout of a query. */
  waitMs?: number
  /** How long an unused connection stays open. The default is ten seconds. */
  idleMs?: number
}

const SHARED_POOL_WAIT_MS = 30_000

// A pool's `Client` option makes each of its clients a `Connection`, which the types of `pg` cannot express.
const asConnection = (client: unknown) => client as Connection

/** Every pool of the product is created here, so that its connections have timeouts and are probed. */
function createPool(Kind: new (config: PoolConfig) => Pool, databaseUrl: string, options: PoolOptions): Pool {
  const { max, waitMs = QUERY_TIMEOUT_MS, idleMs = 10_000 } = options
  const pool = new Kind({
    connectionString: databaseUrl,
    max,
    connectionTimeoutMillis: waitMs,
    idleTimeoutMillis: idleMs,
    Client: Connection,
    onConnect: (client) => asConnection(client).prepare('acquired'),
  })
  // Without a listener, an error on an idle connection would crash the process. The pool has already removed that connection.
  pool.on('error', () => {})
  pool.on('acquire', (client) => {
    asConnection(client).use = 'acquired'
  })
  pool.on('release', (_, client) => {
    const connection = asConnection(client)
    connection.use = 'idle'
    // Prisma also releases a connection whose commit or rollback has failed. The next user must not inherit its transaction.
    if (connection.isWaiting || connection.getTransactionStatus() !== 'I') void connection.end()
  })
  return pool
}

/** Opens a pool. The caller ends it. */
export const openPool = (databaseUrl: string, options: PoolOptions): Pool => createPool(Pool, databaseUrl, options)

/** Opens one pool for all queries of a process whose connections are capped. The caller ends it. */
export const openSharedPool = (databaseUrl: string, max: number): Pool =>
  createPool(SharedPool, databaseUrl, { max, waitMs: SHARED_POOL_WAIT_MS, idleMs: 300_000 })

/** Returns `shared` if there is one, and otherwise a new pool. `close` ends only a new pool. */
export function sharedOrOwnPool(
  shared: Pool | undefined,
  databaseUrl: string,
  options: PoolOptions,
): { pool: Pool; close(): Promise<void> } {
  const pool = shared ?? openPool(databaseUrl, options)
  let closed: Promise<void> | undefined
  return {
    pool,
    // Closing is idempotent, whereas a second `pool.end()` would throw.
    async close() {
      if (!shared) closed ??= pool.end()
      await closed
    },
  }
}

/** Runs a statement of long work with a timeout of its own, and returns the number of rows that it changed. */
export async function executeWithin(pool: Pool, timeoutMs: number, { text, values }: { text: string; values: unknown[] }): Promise<number> {
  const client = await pool.connect()
  const connection = asConnection(client)
  connection.timeoutMs = timeoutMs
  try {
    return (await client.query(text, values)).rowCount ?? 0
  } finally {
    connection.timeoutMs = QUERY_TIMEOUT_MS
    client.release()
  }
}

/** Runs a query with a short timeout, after which its connection is discarded. The wait for a connection may add one second. */
export async function queryWithin<Row extends object>(pool: Pool, timeoutMs: number, query: QueryConfig): Promise<Row[]> {
  const config = { ...query, query_timeout: timeoutMs }
  return (await within(timeoutMs + 1_000, pool.query<Row>(config), 'Query read timeout')).rows
}

function within<Result>(timeoutMs: number, work: Promise<Result>, message: string): Promise<Result> {
  return new Promise((resolve, reject) => {
    const timer = setTimeout(() => reject(new Error(message)), timeoutMs)
    work.then(resolve, reject).finally(() => clearTimeout(timer))
  })
}

type ConnectCallback = Parameters<Pool['connect']>[0]

/**
 * A pool whose transactions leave one connection free. A transaction may wait for a statement outside it, such as a cache’s read, and that
 * would be a deadlock if transactions held every connection.
 */
class SharedPool extends Pool {
  #freeSlots = Math.max(1, this.options.max - 1)
  readonly #waiting = new Set<() => void>()

  override connect(): Promise<PoolClient>
  override connect(callback: ConnectCallback): void
  override connect(callback?: ConnectCallback): unknown {
    // `query` passes a callback. Prisma awaits a connection only for a transaction.
    return callback ? super.connect(callback) : this.#connectForTransaction()
  }

  async #connectForTransaction(): Promise<PoolClient> {
    await this.#takeSlot()
    try {
      const client = await super.connect()
      const { release } = client
      client.release = (error) => {
        release(error)
        this.#releaseSlot()
      }
      return client
    } catch (error) {
      this.#releaseSlot()
      throw error
    }
  }

  #takeSlot(): Promise<void> {
    return new Promise((resolve, reject) => {
      if (this.#freeSlots > 0) {
        this.#freeSlots--
        return resolve()
      }
      const admit = () => {
        this.#waiting.delete(admit)
        clearTimeout(timer)
        resolve()
      }
      const timer = setTimeout(() => {
        this.#waiting.delete(admit)
        reject(new Error('timeout exceeded when trying to connect'))
      }, SHARED_POOL_WAIT_MS)
      this.#waiting.add(admit)
    })
  }

  #releaseSlot(): void {
    const [admit] = this.#waiting
    if (admit) admit()
    else this.#freeSlots++
  }
}
