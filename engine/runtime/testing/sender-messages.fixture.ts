import { createHmac } from 'node:crypto'
import type { Delivery } from '../../../bricks/kit'

const mac = (key: string | Buffer, text: string) => createHmac('sha256', key).update(text)

let sent = 0
/** A delivery id in the form of a UUID, unique within the test process. */
const nextId = () => `00000000-0000-4000-8000-${String(++sent).padStart(12, '0')}`

type Sign = (body: string, secret: string, seconds: number) => Record<string, string>

/** How each known sender signs a body, according to its documentation. `bricks/webhook/senders.ts` cites that documentation. */
const SIGNED: Readonly<Record<string, Sign>> = {
  github: (body, secret) => ({
    'x-github-event': 'release',
    'x-github-delivery': nextId(),
    'x-hub-signature-256': `sha256=${mac(secret, body).digest('hex')}`,
  }),
  stripe: (body, secret, t) => ({ 'stripe-signature': `t=${t},v1=${mac(secret, `${t}.${body}`).digest('hex')}` }),
  alchemy: (body, secret) => ({ 'x-alchemy-signature': mac(secret, body).digest('hex') }),
  slack: (body, secret, t) => ({
    'x-slack-request-timestamp': `${t}`,
    'x-slack-signature': `v0=${mac(secret, `v0:${t}:${body}`).digest('hex')}`,
  }),
  shopify: (body, secret) => ({ 'x-shopify-webhook-id': nextId(), 'x-shopify-hmac-sha256': mac(secret, body).digest('base64') }),
  standard(body, secret, t) {
    const id = `msg_${nextId()}`
    const key = Buffer.from(secret.replace('whsec_', ''), 'base64')
    return { 'webhook-id': id, 'webhook-timestamp': `${t}`, 'webhook-signature': `v1,${mac(key, `${id}.${t}.${body}`).digest('base64')}` }
  },
  tradingview: () => ({}),
}

/** The senders that have a preset. */
export const KNOWN_SENDERS = Object.keys(SIGNED)

/** A webhook secret in a format that is valid for every known sender. */
export const senderSecret = 'whsec_MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw'

/** Builds a webhook message as `sender` would send it, signed with the current time. */
export function messageOf(sender: string, body: string, secret = senderSecret): Delivery {
  const headers = SIGNED[sender]?.(body, secret, Math.floor(Date.now() / 1000))
  if (!headers) throw new Error(`Nobody knows how ${sender} signs.`)
  return { headers: { 'content-type': 'application/json', ...headers }, ...(sender === 'tradingview' ? { query: { secret } } : {}), body }
}
