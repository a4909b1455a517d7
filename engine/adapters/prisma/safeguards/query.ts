import type { Client } from 'pg'
import type { Transaction } from '../client'
import { connectOrExplain } from '../open-connection'

/** Runs one SQL statement and returns its rows. It lets the store share queries with commands whose database may not be migrated. */
export type Query = (sql: string, values?: unknown[]) => Promise<unknown[]>

export const queryOn =
  (client: Client): Query =>
  async (sql, values) =>
    (await client.query(sql, values)).rows

export const queryOf =
  (db: Transaction): Query =>
  (sql, values = []) =>
    db.$queryRawUnsafe<unknown[]>(sql, ...values)

/** Runs `work` on a temporary connection. */
export async function withQuery<Result>(databaseUrl: string, work: (query: Query) => Promise<Result>): Promise<Result> {
  const client = await connectOrExplain(databaseUrl)
  return work(queryOn(client)).finally(() => client.end())
}
