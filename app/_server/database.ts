import { PrismaPg } from '@prisma/adapter-pg'
import { Fault } from '@/bricks/kit'
import { joiningSharedTransaction } from '@/engine/adapters/prisma/shared-transaction'
import { openPool } from '@/engine/server'
import { PrismaClient } from '@/prisma/client/client'
import { sharedPool } from './shared-pool'

export type Database = PrismaClient
/** The client inside an interactive transaction. */
export type Transaction = Parameters<Parameters<PrismaClient['$transaction']>[0]>[0]

/** Returns the database’s URL. @throws {Fault} `database_down` if none is configured. */
export function databaseUrl(): string {
  const url = process.env.DATABASE_URL
  if (url) return url
  throw new Fault('database_down', 'No database is set: DATABASE_URL is empty.', {
    remedy: 'Start Phat Bricks with npx --no-install phat start, or set DATABASE_URL.',
    retry: true,
  })
}

const globalState = globalThis as { phatDatabase?: { url: string; db: Database } }

/** The database of this process, opened at first use. In development, Next.js loads this module more than once, so it is kept on the global object. */
export function database(): Database {
  const url = databaseUrl()
  if (globalState.phatDatabase?.url !== url) {
    void globalState.phatDatabase?.db.$disconnect()
    const pool = sharedPool(url)
    const db = new PrismaClient({
      adapter: new PrismaPg(pool ?? openPool(url, { max: 8, waitMs: 5_000 }), { disposeExternalPool: !pool }),
      // The timeouts are generous, so that on a busy machine a save waits instead of failing. A small shared pool has longer queues.
      transactionOptions: { maxWait: pool ? 30_000 : 10_000, timeout: 20_000 },
    })
    globalState.phatDatabase = { url, db: joiningSharedTransaction(db) }
  }
  return globalState.phatDatabase.db
}

/** Closes the database of this process; the next use opens it again. */
export async function closeDatabase(): Promise<void> {
  const open = globalState.phatDatabase
  delete globalState.phatDatabase
  await open?.db.$disconnect()
}
