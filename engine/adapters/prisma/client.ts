import { PrismaPg } from '@prisma/adapter-pg'
import { PrismaClient } from '../../../prisma/client/client'
import { openPool, type Pool } from './pool'
import { joiningSharedTransaction } from './shared-transaction'

export { Prisma } from '../../../prisma/client/client'

/** The Prisma client. `Transaction` is the client that an interactive transaction receives. */
export type Database = PrismaClient
export type Transaction = Parameters<Parameters<PrismaClient['$transaction']>[0]>[0]

/** Creates a Prisma client on a shared pool, or with a pool of its own of up to `connections` connections. */
export function openDatabase(databaseUrl: string, connections: number | Pool = 10): Database {
  const ownsPool = typeof connections === 'number'
  const pool = ownsPool ? openPool(databaseUrl, { max: connections }) : connections
  const db = new PrismaClient({
    adapter: new PrismaPg(pool, { disposeExternalPool: ownsPool }),
    // The timeouts are long because a busy machine can be this slow to run statements or get a row lock. A rollback would only cause a
    // retry.
    transactionOptions: { maxWait: 60_000, timeout: 60_000 },
  })
  return joiningSharedTransaction(db)
}
