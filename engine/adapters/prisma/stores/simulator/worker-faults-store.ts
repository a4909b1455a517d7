import type { SealedWorkerFaults } from '../../../../interfaces'
import type { Database } from '../../client'
import { sharedTransaction } from '../../shared-transaction'
import type { Sql } from '../../sql'

/** Stores the faults that the admin injects into simulated workers. */
export interface WorkerFaultsStore {
  workerFaults(): Promise<SealedWorkerFaults | null>
  saveWorkerFaults(faults: SealedWorkerFaults): Promise<void>
}

/** Implements `WorkerFaultsStore` in Postgres. */
export function createWorkerFaultsStore(db: Database, sql: Sql): WorkerFaultsStore {
  const query = async () => {
    const [row] = await sql.ask<{ faults: SealedWorkerFaults | null }>('worker_faults', 'select worker_faults as faults from instance', [])
    return row?.faults ?? null
  }
  let reading: Promise<unknown> = Promise.resolve()
  let next: Promise<SealedWorkerFaults | null> | undefined
  // Every run reads this setting, so reads are coalesced. Callers that arrive during a query share the next query, which ensures that no
  // result is older than its request.
  const read = () => {
    next ??= reading.then(() => {
      next = undefined
      const result = query()
      reading = result.catch(() => {})
      return result
    })
    return next
  }
  return {
    // A shared transaction has to see its own write, which another caller’s query does not.
    workerFaults: () => (sharedTransaction() ? query() : read()),
    async saveWorkerFaults({ text, code }) {
      await db.instance.updateMany({ data: { workerFaults: { text, code } } })
    },
  }
}
