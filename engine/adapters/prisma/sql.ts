import { types } from 'pg'
import { Fault } from '../../../bricks/kit'
import { type Pool, sharedOrOwnPool } from './pool'
import { sharedTransaction } from './shared-transaction'

/** Runs raw SQL as named prepared statements, which Postgres plans once per connection. It is used for the queries that every run needs. */
export interface Sql {
  ask<Row extends object>(name: string, text: string, values: readonly unknown[]): Promise<Row[]>
  close(): Promise<void>
}

/** Type parsers for `pg` that return BIGINT columns as `bigint`, as Prisma does. */
export const bigints = {
  getTypeParser: ((oid: number, format?: 'text' | 'binary') =>
    oid === types.builtins.INT8 ? BigInt : types.getTypeParser(oid, format)) as typeof types.getTypeParser,
}

/** Opens a small pool of long-lived connections, because a new connection has to plan every statement and compile every function again. */
export function openSql(databaseUrl: string, connections: number, shared?: Pool): Sql {
  const { pool, close } = sharedOrOwnPool(shared, databaseUrl, { max: connections, idleMs: 300_000 })
  return {
    async ask<Row extends object>(name: string, text: string, values: readonly unknown[]) {
      const tx = sharedTransaction()
      if (tx) return tx.$queryRawUnsafe<Row[]>(text, ...values)
      try {
        return (await pool.query<Row>({ name, text, values: [...values], types: bigints })).rows
      } catch (error) {
        throw wasRefused(error) ? refusedFault(error) : databaseDownFault(error)
      }
    },
    close,
  }
}

/**
 * Whether Postgres rejected a statement, so that nothing was written: invalid data (SQLSTATE class 22), a constraint violation (23), a
 * deadlock or serialization failure (40), a syntax or access error (42), or an exception raised by a function (P0).
 */
export const wasRefused = (error: unknown): boolean =>
  error instanceof Error && (wasRefused(error.cause) || ('code' in error && /^(22|23|40|42|P0)/.test(String(error.code))))

/** The Fault for a rejected statement. Only a conflict between transactions (class 40) is retryable; anything else would fail again. */
const refusedFault = (cause: unknown): Fault =>
  new Fault('database_refused', `The database rejected the data: ${cause instanceof Error ? cause.message : String(cause)}.`, {
    remedy: 'Report this as a bug.',
    retry: cause instanceof Error && 'code' in cause && String(cause.code).startsWith('40'),
    cause,
  })

/** The Fault for a database that is unreachable or out of disk space. The statement may or may not have been committed. */
function databaseDownFault(cause: unknown): Fault {
  const reason = cause instanceof Error ? cause.message : String(cause)
  return new Fault('database_down', `The database is not responding: ${reason}.`, {
    remedy: 'The query is retried. If this persists, check the database’s log.',
    retry: true,
    cause,
  })
}
