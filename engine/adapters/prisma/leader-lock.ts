import type { Client } from 'pg'
import type { Store } from '../../world/store'
import { connectAlive } from './connect'

const beatMs = 5_000

/** Locks that one process holds at a time. A session that did not get its lock is kept, and asks again with the next try. */
export function createLeaderLocks(databaseUrl: string): { tryLead: Store['tryLead']; close(): Promise<void> } {
  const waiting = new Map<string, { session: Client; sinceMs: number }>()

  async function open(name: string): Promise<Client> {
    const kept = waiting.get(name)
    waiting.delete(name)
    if (kept && performance.now() - kept.sinceMs < beatMs) return kept.session
    // The database may be ending it for its silence just now.
    void kept?.session.end().catch(() => {})
    const session = await connectAlive(databaseUrl)
    session.once('end', () => {
      if (waiting.get(name)?.session === session) waiting.delete(name)
    })
    return session
  }

  return {
    async tryLead(name) {
      const session = await open(name)
      try {
        const ask = 'select pg_try_advisory_lock(hashtextextended($1, 0)) as held'
        const { rows } = await session.query<{ held: boolean }>(ask, [name])
        if (!rows[0]?.held) {
          waiting.set(name, { session, sinceMs: performance.now() })
          return null
        }
      } catch (error) {
        await session.end().catch(() => {})
        throw error
      }
      // Told that it lives, the database leaves the session its lock.
      const beat = setInterval(() => session.query('select 1').catch(() => session.end().catch(() => {})), beatMs)
      beat.unref()
      const lost = new Promise<void>((resolve) => session.once('end', () => resolve()))
      void lost.then(() => clearInterval(beat))
      return { release: () => session.end(), lost }
    },
    async close() {
      await Promise.all([...waiting.values()].map(({ session }) => session.end().catch(() => {})))
    },
  }
}
