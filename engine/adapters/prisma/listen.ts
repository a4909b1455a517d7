import { setTimeout as sleep } from 'node:timers/promises'
import type { Client } from 'pg'
import { connect } from './connect'

const RECONNECT_DELAY_MS = 500

/**
 * Runs LISTEN on a dedicated connection, and reconnects when it is lost. Notifications sent in between are lost, so `onId` is called with
 * an empty id after a reconnect, and the caller must then reload its state.
 */
export async function listen(databaseUrl: string, channel: string, onId: (id: string) => void): Promise<() => Promise<void>> {
  let stopped = false
  let session: Client | undefined
  const open = async () => {
    const client = await connect(databaseUrl)
    client.on('notification', ({ payload }) => onId(payload ?? ''))
    client.once('end', () => {
      if (!stopped) void reopen()
    })
    await client.query(`listen ${client.escapeIdentifier(channel)}`)
    session = client
    if (stopped) await client.end()
  }
  const reopen = async () => {
    while (!stopped) {
      await sleep(RECONNECT_DELAY_MS)
      try {
        await open()
        // The empty id signals that notifications may have been missed.
        onId('')
        return
      } catch {
        // The database is still unreachable, so the loop tries again.
      }
    }
  }
  await open()
  return async () => {
    stopped = true
    await session?.end()
  }
}
