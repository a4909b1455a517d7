import type { Client } from 'pg'
import type { Hex } from 'viem'
import type { Run } from '../../../../prisma/client/client'
import type { RunRecord } from '../../../interfaces'
import { connectLockSession } from '../connect'
import { RUN_COLUMNS, toRun } from '../rows'
import { bigints } from '../sql'

/** One engine’s claims on runs. A run is claimed by one engine at a time, and its claim is released immediately if that process dies. */
export interface Claims {
  /**
   * Claims up to `limit` runs that have work to do and that no other engine has claimed. When more runs are waiting than that, weighted
   * fair queueing gives each deployment a share of worker time in proportion to its stake.
   */
  take(limit: number, nowMs: number): Promise<RunRecord[]>
  /** Releases a run’s claim at the next `take`. `spent` is the worker time that the run used, which the fair queue accounts for. */
  leave(run: Hex, spent?: { deployment: Hex; workerMs: number }): void
  close(): Promise<void>
}

/** The key of an advisory lock that every engine holds in shared mode. Counting its holders counts the running engines. */
export const ENGINE_LOCK = 5_108_114

/**
 * Implements `Claims`: this is where an engine claims runs. Each claim is a Postgres advisory lock on a dedicated session, so it is
 * released when the process dies. The SQL function `take_runs` picks the runs by fair queueing and takes the locks.
 *
 * A lost session is replaced at the next `take`. Another engine may claim the same runs in the meantime, which is safe because each step of
 * a run can be written only once.
 */
export async function joinEngines(databaseUrl: string, idleTimeoutMs?: number): Promise<Claims> {
  let held = new Set<Hex>()
  let toRelease: ({ run: Hex } & Partial<Parameters<Claims['leave']>[1]>)[] = []
  let session: Client | undefined = await open()

  async function open(): Promise<Client> {
    const client = await connectLockSession(databaseUrl, idleTimeoutMs)
    client.once('end', () => {
      // The session’s locks ended with it, so there is nothing left to release.
      toRelease = []
    })
    await client.query('select pg_advisory_lock_shared($1::bigint)', [ENGINE_LOCK])
    return client
  }

  return {
    async take(limit, nowMs) {
      const released = toRelease
      toRelease = []
      const query = {
        name: 'take_runs',
        text: `select ${RUN_COLUMNS} from take_runs($1, $2, $3, $4::jsonb) run`,
        values: [limit, nowMs, [...held], JSON.stringify(released)],
        types: bigints,
      }
      const current = session ?? (await open())
      session = current
      try {
        const runs = (await current.query<Run>(query)).rows.map(toRun)
        for (const { id } of runs) held.add(id)
        return runs
      } catch (error) {
        session = undefined
        await current.end().catch(() => {})
        throw error
      }
    },
    leave(run, spent) {
      held.delete(run)
      toRelease.push({ run, ...spent })
    },
    async close() {
      held = new Set()
      await session?.end()
    },
  }
}
