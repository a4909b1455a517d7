import * as z from 'zod'
import { durationSetting, parseType, SECRET_REFERENCE } from '../kit'
import { SENDER_IDS, senders } from './senders'
import { SCHEMES } from './signature'

const headerSetting = () => z.string().regex(/^[a-z][a-z0-9-]{0,63}$/, 'Use lower-case letters, digits and “-”.')

/** The names of the fixed outputs, which fields cannot use. */
const RESERVED_NAMES = new Set(['run', 'time', 'payload'])

const fieldName = z
  .string()
  .regex(/^[a-z][A-Za-z0-9_]{0,31}$/, 'Enter a name such as price or asOf.')
  .refine((name) => !RESERVED_NAMES.has(name), 'The names run, time and payload are reserved for outputs.')

const isFieldType = (text: string): boolean => {
  try {
    return parseType(text).kind !== 'signal'
  } catch {
    return false
  }
}

const prefixSetting = () =>
  z
    .string()
    .regex(/^[!-~]{0,20}$/, 'Enter up to 20 ASCII characters, without spaces.')
    .default('')

/** Settings of the webhook trigger. */
export const webhookConfig = z.object({
  sender: z
    .enum(['own', ...SENDER_IDS])
    .default('own')
    .meta({
      title: 'Sender',
      widget: 'select',
      names: { own: 'Custom', ...Object.fromEntries(SENDER_IDS.map((id) => [id, senders[id].title])) },
      description: 'Determines how messages are verified.',
    }),
  auth: z.enum(SCHEMES).default('hmac').meta({
    title: 'Signature scheme',
    widget: 'select',
    description: 'With a public key, every worker verifies the sender. With HMAC, only the gateway can.',
  }),
  publicKey: z.string().max(1000).default('').meta({
    title: 'Sender’s public key',
    widget: 'text',
    placeholder: 'hex, base64 or PEM',
    description: 'The key that verifies the signatures.',
  }),
  secret: z.string().regex(SECRET_REFERENCE, 'Enter a secret reference, such as {secret:WEBHOOK}.').default('{secret:WEBHOOK}').meta({
    title: 'Shared secret',
    widget: 'secret',
    description: 'The secret that the sender signs with. It is not used with a public key.',
  }),
  trustGateway: z.boolean().default(false).meta({
    title: 'Trust the gateway',
    widget: 'toggle',
    description:
      'Only the gateway can verify a shared secret. Turn this on to let the payload be written without agreement. It becomes part of the permissions that you sign.',
  }),
  payload: z.enum(['json', 'fields']).default('json').meta({ title: 'Payload', widget: 'select' }),
  fields: z.record(fieldName, z.string().refine(isFieldType, 'Enter a type such as decimal(USD), text, bool or time.')).default({}).meta({
    title: 'Fields',
    widget: 'map',
    values: 'types',
    description: 'The name and type of each field. Each field becomes an output.',
  }),
  sample: z
    .string()
    .max(20_000)
    .default('{"price":"1999.25"}')
    .meta({ title: 'Sample payload', widget: 'code', language: 'json', description: 'The message that dry runs and test messages use.' }),
  windowMs: durationSetting(1000, 3_600_000).default(300_000).meta({
    title: 'Timestamp tolerance',
    widget: 'duration',
    unit: 'ms',
    description: 'A message whose timestamp is further than this from the current time is rejected.',
    advanced: true,
  }),
  signatureHeader: headerSetting().default('x-signature').meta({ title: 'Signature header', widget: 'text', advanced: true }),
  timestampHeader: headerSetting().default('x-timestamp').meta({ title: 'Timestamp header', widget: 'text', advanced: true }),
  maxBytes: z.int().min(1).max(262_144).default(65_536).meta({ title: 'Max body size', widget: 'number', unit: 'bytes', advanced: true }),
  perMinute: z.int().min(1).max(60_000).default(60).meta({ title: 'Rate limit', widget: 'number', unit: 'per minute', advanced: true }),
  signed: z
    .string()
    .max(200)
    .refine((text) => text.includes('{body}'), 'Include {body}, so that the signature covers the message.')
    .default('{time}.{body}')
    .meta({
      title: 'Signed content',
      widget: 'text',
      description: 'The string that the sender signs, with the placeholders {time}, {id} and {body}.',
      advanced: true,
    }),
  signatureMark: prefixSetting().meta({
    title: 'Signature prefix',
    widget: 'text',
    placeholder: 'v1=',
    description: 'The text before each signature in its header. A header can have several signatures during key rotation.',
    advanced: true,
  }),
  timeMark: prefixSetting().meta({
    title: 'Timestamp prefix',
    widget: 'text',
    placeholder: 't=',
    description: 'The text before the timestamp, if its header also has other values.',
    advanced: true,
  }),
  idAt: z
    .string()
    .regex(
      /^(?:|[a-z][a-z0-9-]{0,63}|body(?:\.[A-Za-z0-9_-]{1,64}){1,8})$/,
      'Enter a header such as x-request-id, or a field such as body.id.',
    )
    .default('')
    .meta({
      title: 'Message ID',
      widget: 'text',
      placeholder: 'x-request-id or body.id',
      description: 'The header or body field that holds the ID.',
      advanced: true,
    }),
  repeats: z
    .enum(['time', 'id', 'body'])
    .default('time')
    .meta({
      title: 'Deduplicate by',
      widget: 'select',
      names: { time: 'time and body', id: 'ID', body: 'body' },
      description: 'A duplicate message does not start a second run.',
      advanced: true,
    }),
  secretForm: z
    .enum(['text', 'base64', 'hex'])
    .default('text')
    .meta({
      title: 'Secret encoding',
      widget: 'select',
      names: { text: 'text', base64: 'base64', hex: 'hex' },
      description: 'How the shared secret encodes the key.',
      advanced: true,
    }),
})

/** Settings of the webhook trigger, with defaults applied. */
export type WebhookConfig = z.output<typeof webhookConfig>
