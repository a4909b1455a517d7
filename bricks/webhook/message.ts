import * as z from 'zod'
import { type Delivery, Fault, type Json, secretNames, type Value } from '../kit'
import { base64Bytes, hexBytes } from './bytes'
import type { WebhookConfig } from './config'
import { readBody, readPayload } from './payload'
import { takeSecretToken } from './secret-token'
import { deduplicationKey, verifierOf, verifyHmac } from './signature'
import { type HeaderPart, idInBody, idInHeaders, type SignedParts, type Signing, signedBytes, textsAt } from './signing'
import { bodiesOf, signingOf } from './signing-settings'

/**
 * The trigger’s input. `timestamp` is as the sender wrote it, or the gateway’s time if none is signed. `signature` is empty if only the
 * gateway could verify it. `id` is set if it came in a header.
 */
export const messageSchema = z.strictObject({ body: z.string(), timestamp: z.string(), signature: z.string(), id: z.string().optional() })
type Message = z.output<typeof messageSchema>

/** Returns the name of the secret that the gateway verifies messages with, or undefined if a public key verifies them. */
export const secretOf = (config: WebhookConfig): string | undefined =>
  usesPublicKey(signingOf(config)) ? undefined : secretNames([config.secret])[0]

/** Whether the scheme uses a public key, so that every worker can verify the sender. */
export const usesPublicKey = ({ scheme }: Pick<Signing, 'scheme'>): boolean => scheme !== 'hmac' && scheme !== 'word'

/** Parses a sender’s timestamp to Unix ms. Ten digits are seconds, and thirteen are milliseconds. @throws {Fault} `webhook_time`. */
export function timeOf(timestamp: string): number {
  if (/^\d{10}$/.test(timestamp)) return Number(timestamp) * 1000
  if (/^\d{13}$/.test(timestamp)) return Number(timestamp)
  throw new Fault('webhook_time', `“${timestamp.slice(0, 30)}” is no time of a message.`, {
    remedy: 'Send Unix time in seconds or milliseconds, digits only.',
  })
}

/** Reads a message at the gateway, and runs the checks that need the shared secret. `verify` checks the rest. @throws {Fault} */
export function admitMessage(config: WebhookConfig, delivery: Delivery, atMs: number, secret: string | undefined): Value {
  const signing = signingOf(config)
  if (signing.scheme === 'word') return { body: withoutNul(takeSecretToken(delivery, secret)), timestamp: String(atMs), signature: '' }
  const { headers } = delivery
  const signatures = textsAt(signing.signature, headers)
  const timestamp = signing.time ? textsAt(signing.time, headers)[0] : String(atMs)
  const id = idInHeaders(signing, headers)
  const signsId = signing.signed.includes('{id}')
  if (!timestamp || signatures.length === 0 || (signsId && id === undefined)) throw missingHeadersFault(signing)
  const body = withoutNul(delivery.body)
  const message = signedBytes(signing, { id: id ?? '', timestamp, body })
  // A single public-key signature is left to `verify`, so that it is not checked twice.
  const signature =
    signatures.length === 1 && usesPublicKey(signing)
      ? signatures[0]
      : signatures.find(createSignatureCheck(config, signing, message, secret))
  if (signature === undefined) throw invalidSignatureFault(signing)
  return { body, timestamp, signature: usesPublicKey(signing) ? signature : '', ...(id === undefined ? {} : { id }) }
}

/** Runs the checks of a run’s input that need no secret, and returns the message’s deduplication key. @throws {Fault} */
export function verify(config: WebhookConfig, input: Value, dueMs: number): string {
  const signing = signingOf(config)
  const message = parseMessage(input)
  const { body, timestamp, signature, id = '' } = message
  if (message.id !== undefined && !(signing.id && 'headers' in signing.id)) throw noMessageFault()
  checkTime(config, message, dueMs)
  const parts = { id, timestamp, body }
  if (usesPublicKey(signing) && !createSignatureCheck(config, signing, signedBytes(signing, parts), undefined)(signature))
    throw invalidSignatureFault(signing)
  const json = readBody(bodiesOf(config), body)
  readPayload(config, json)
  return deduplicationKeyOf(signing, parts, json)
}

/** @throws {Fault} `webhook_time`, `webhook_expired`; `bad_trigger` if the gateway’s timestamp differs from the run’s time. */
export function checkTime(config: WebhookConfig, { timestamp }: Pick<Message, 'timestamp'>, dueMs: number): void {
  const sentMs = timeOf(timestamp)
  if (!signingOf(config).time) {
    if (sentMs !== dueMs) throw noMessageFault()
    return
  }
  if (Math.abs(sentMs - dueMs) <= config.windowMs) return
  throw new Fault(
    'webhook_expired',
    `The message’s timestamp, ${new Date(sentMs).toISOString()}, is too far from the time at which it arrived.`,
    {
      remedy: 'Sign each message when it is sent, and check the sender’s clock.',
    },
  )
}

/** Parses a run’s input as a webhook message. @throws {Fault} `bad_trigger`. */
export function parseMessage(input: Value): Message {
  const parsed = messageSchema.safeParse(input)
  if (parsed.success) return parsed.data
  throw noMessageFault()
}

/** Decodes a shared secret to its key bytes. @throws {Fault} `webhook_secret`. */
export function keyOf({ key: form }: Pick<Signing, 'key'>, secret: string): Uint8Array {
  // Standard Webhooks secrets have a prefix, which is not part of the key.
  const key =
    form === 'text' ? new TextEncoder().encode(secret) : form === 'hex' ? hexBytes(secret) : base64Bytes(secret.replace(/^whsec_/, ''))
  if (key && key.length > 0) return key
  throw new Fault('webhook_secret', `The shared secret is not valid ${form}, so messages cannot be verified with it.`, {
    remedy: 'Copy the complete secret from the sender again, and save it under Settings, Secrets.',
  })
}

/** Returns a function that checks whether a signature of the message is the sender’s. */
function createSignatureCheck(
  { publicKey }: WebhookConfig,
  signing: Signing,
  message: Uint8Array,
  secret: string | undefined,
): (signature: string) => boolean {
  const { scheme } = signing
  if (scheme === 'word') return () => false
  if (scheme !== 'hmac') {
    const isValid = verifierOf(scheme, publicKey)
    return (signature) => isValid(message, signature)
  }
  if (secret === undefined) return () => false
  const key = keyOf(signing, secret)
  return (signature) => verifyHmac(key, message, signature)
}

const encoder = new TextEncoder()
const MINUTE_MS = 60_000

/** Returns a message’s deduplication key. With an id, it is the same even for a copy that was signed again. */
function deduplicationKeyOf(signing: Signing, parts: SignedParts, json: Json): string {
  const { repeats } = signing
  const id = repeats === 'id' ? (idInBody(signing, json) ?? parts.id) : ''
  // The NUL prefix keeps an id from colliding with a body, which cannot contain NUL.
  if (id !== '') return deduplicationKey(encoder.encode(`\u0000${id}`))
  if (repeats === 'minute') return deduplicationKey(encoder.encode(`${Math.floor(timeOf(parts.timestamp) / MINUTE_MS)}.${parts.body}`))
  return deduplicationKey(repeats === 'body' ? encoder.encode(parts.body) : signedBytes(signing, parts))
}

/** Describes the parts of a message from which `deduplicationKeyOf` derives its key. */
export function keyFormatOf({ repeats, signed, id }: Signing): string {
  const idLocation = !id ? '' : 'path' in id ? `body.${id.path.join('.')}` : id.headers[0]
  if (repeats === 'id') return `id ${idLocation}`
  return repeats === 'time' ? `signed ${signed.replaceAll('{id}', `{${idLocation}}`)}` : repeats
}

function withoutNul(body: string): string {
  if (!body.includes('\u0000') && !body.includes('\\u0000')) return body
  throw new Fault('webhook_payload', 'The message contains a NUL character, which is not allowed.', {
    remedy: 'Remove it from the message.',
  })
}

const noMessageFault = (): Fault =>
  new Fault('bad_trigger', 'The run carries no message.', { remedy: 'Send a signed message to the deployment’s webhook URL.' })

function missingHeadersFault({ signature, time, id, signed }: Signing): Fault {
  const inHeader = ({ headers: [name], after }: HeaderPart) => (after === '' ? `${name}` : `${name} with “${after}…”`)
  const needed = [
    ...(id && 'headers' in id && signed.includes('{id}') ? [`${id.headers[0]}`] : []),
    ...(time ? [inHeader(time)] : []),
    inHeader(signature),
  ]
  const last = needed.pop()
  const list = needed.length > 0 ? `headers ${needed.join(', ')} and ${last}` : `header ${last}`
  return new Fault('webhook_unsigned', `The message needs the ${list}.`, {
    remedy: 'Choose the right “Sender” in the trigger’s settings. Some senders sign only after you give their webhook a secret.',
  })
}

const invalidSignatureFault = ({ signed }: Signing): Fault =>
  new Fault('webhook_signature', 'The signature does not match the message.', {
    remedy: `Sign exactly “${signed.replace(/[{}]/g, '')}”, byte for byte as it is sent, with the right key. Save the secret exactly as the sender shows it.`,
  })
