import { setTimeout as sleep } from 'node:timers/promises'
import type { Client } from 'pg'
import { connect } from './connect'

const RECONNECT_DELAY_MS = 500
const QUERY_TIMEOUT_MS = 10_000

interface Subscription {
  channel: string
  onId(id: string): void
}

/**
 * Implements `Store.listen` on one connection, which is open while anything listens. Channels share it because Postgres wakes every
 * listening session for every notification, whatever its channel.
 *
 * A lost connection is reopened. Notifications sent in between are lost, so `onId` is then called with an empty id, and the caller must
 * reload its state.
 */
export function createListener(databaseUrl: string) {
  const subscriptions = new Set<Subscription>()
  let session: { client: Client; channels: Set<string> } | undefined
  /** The subscriptions that may have missed a notification. */
  let interrupted: Subscription[] = []
  let syncing: Promise<unknown> = Promise.resolve()
  let isReconnecting = false

  async function open() {
    const client = await connect(databaseUrl, { query_timeout: QUERY_TIMEOUT_MS })
    client.on('notification', ({ channel, payload }) => {
      for (const one of subscriptions) if (one.channel === channel) one.onId(payload ?? '')
    })
    client.once('end', () => onLost(client))
    return { client, channels: new Set<string>() }
  }

  function onLost(client: Client) {
    if (session?.client !== client) return
    session = undefined
    interrupted = [...subscriptions]
    if (!isReconnecting) void reconnect()
  }

  async function reconnect() {
    isReconnecting = true
    while (!session && subscriptions.size > 0) {
      await sleep(RECONNECT_DELAY_MS)
      // If the database is still unreachable, the loop tries again.
      await sync().catch(() => {})
    }
    isReconnecting = false
  }

  /** Makes the connection listen on exactly the channels that have a subscription. */
  async function update() {
    const wanted = new Set([...subscriptions].map(({ channel }) => channel))
    if (wanted.size === 0) {
      const client = session?.client
      session = undefined
      return client?.end()
    }
    session ??= await open()
    const { client, channels } = session
    const statements = [
      ...[...channels].filter((channel) => !wanted.has(channel)).map((channel) => `unlisten ${client.escapeIdentifier(channel)}`),
      ...[...wanted].filter((channel) => !channels.has(channel)).map((channel) => `listen ${client.escapeIdentifier(channel)}`),
    ]
    session.channels = wanted
    try {
      if (statements.length > 0) await client.query(statements.join('; '))
    } catch (error) {
      onLost(client)
      void client.end()
      throw error
    }
    for (const one of interrupted.splice(0)) if (subscriptions.has(one)) one.onId('')
  }

  function sync(): Promise<void> {
    const done = syncing.then(update)
    syncing = done.catch(() => {})
    return done
  }

  return async (channel: string, onId: Subscription['onId']): Promise<() => Promise<void>> => {
    const subscription = { channel, onId }
    const stop = async () => {
      subscriptions.delete(subscription)
      // Without a connection there is nothing to change, and stopping must not wait for a database that is down.
      if (session || subscriptions.size === 0) await sync().catch(() => {})
    }
    subscriptions.add(subscription)
    try {
      await sync()
    } catch (error) {
      await stop()
      throw error
    }
    return stop
  }
}
