import { is } from '../tokens/token'
import type { Reading } from './reading'

/** The channel that an address belongs to by its host. */
export const channelOf = (url: string): string | undefined =>
  /^https?:\/\/(?:\w+\.)?(slack|discord)(?:app)?\.com\//i.exec(url)?.[1]?.toLowerCase()

/** Reads who is notified, which URLs are sources, and which are destinations. */
export function readReceivers(reading: Reading): void {
  const named = reading.all('channel', 'mailbox')
  const channels = new Set(named.map((token) => (is(token, 'mailbox') ? 'email' : token.value)))
  for (const url of reading.all('url')) {
    const lead = reading.run(url, -1, 'to', 'at', 'on', 'channel', 'tell', 'call')
    const isDestination =
      lead.some((token) => is(token, 'to') || token.value === 'webhook') ||
      (is(lead[0], 'tell', 'call', 'on') && channels.size === 0 && reading.has('coin', 'measure') && reading.has('tell', 'call'))
    const channel =
      channelOf(url.value) ??
      (isDestination || (channels.has('webhook') && reading.has('coin', 'measure') && !reading.has('path')) ? 'webhook' : undefined)
    reading.fill(channel ? 'hook' : 'source', url.value, [url])
    if (channel) reading.hooks.push(url)
    if (channel && channel !== 'webhook') channels.delete('webhook')
    if (channel) channels.add(channel)
  }
  if (channels.size > 0)
    reading.fill('channel', [...channels].join(', '), [
      ...named.filter((token) => is(token, 'channel')),
      ...(reading.has('signature', 'contract') ? [] : reading.free('call')),
    ])
  else reading.claim('channel', reading.free('unsent'))
  if (reading.has('mailbox'))
    reading.fill(
      'mailbox',
      reading
        .all('mailbox')
        .map(({ value }) => value)
        .join(', '),
      reading.all('mailbox'),
    )
  reading.fillFrom('chat', 'chat')
}

/** Reads where on a chain the value would be written. */
export function readTarget(reading: Reading): void {
  reading.fillFrom('signature', 'signature')
  reading.claim('signature', reading.free('call', 'contract'))
  reading.fillFrom('check', 'check')
  reading.fillFrom('contract', 'address')
  reading.fillFrom('chain', 'chain')
  for (const word of reading.free('decimals')) {
    const count = [-1, 1].map((step) => reading.beside(word, step, 'number')).find((number) => number && !reading.slotOf.has(number))
    if (count) reading.fill('decimals', count.value, [count, word])
  }
}
