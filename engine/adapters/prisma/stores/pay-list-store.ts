import type { Hex } from 'viem'
import type { Database } from '../client'

/** Keeps the spellings of a pay list’s ids, which its runs must know of each other. */
export interface PayListStore {
  /** Returns the first spelling of each of these folded ids that has one. */
  knownIds(deployment: Hex, job: string, folded: readonly string[]): Promise<Map<string, string>>
  /** Stores each spelling unless its id has one, and returns those that count. */
  addKnownIds(deployment: Hex, job: string, ids: readonly { folded: string; id: string }[]): Promise<Map<string, string>>
}

/** Implements `PayListStore` in Postgres. */
export function createPayListStore(db: Database): PayListStore {
  const knownIds: PayListStore['knownIds'] = async (deployment, job, folded) => {
    const rows = await db.$queryRaw<{ folded: string; id: string }[]>`select folded, id from known_id
      where deployment_id = ${deployment} and job = ${job} and folded = any(${folded}::text[])`
    return new Map(rows.map((row) => [row.folded, row.id]))
  }
  return {
    knownIds,
    async addKnownIds(deployment, job, ids) {
      // Concurrent runs insert in the same order, to avoid deadlocks.
      await db.$executeRaw`insert into known_id (deployment_id, job, folded, id)
        select ${deployment}, ${job}, folded, id from json_to_recordset(${JSON.stringify(ids)}::json) as listed(folded text, id text)
        order by folded on conflict do nothing`
      return knownIds(
        deployment,
        job,
        ids.map(({ folded }) => folded),
      )
    },
  }
}
