import type * as z from 'zod'
import { defineBrick, formatDuration } from '../kit'
import { checkSettings } from './check-settings'
import { codes } from './codes'
import type { WebhookConfig } from './config'
import { exampleOf } from './example'
import { greet, isEndpointVerification } from './handshakes'
import { admitMessage, keyFormatOf, parseMessage, secretOf, timeOf, usesPublicKey, verify } from './message'
import { payloadTypes, readBody, readPayload } from './payload'
import { SECRET_TOKEN_NAME } from './secret-token'
import { signSample } from './send'
import type { BodyForm } from './senders'
import type { Scheme } from './signature'
import { bodiesOf, senderOf, signingOf } from './signing-settings'

const SCHEME_NAMES: Readonly<Record<Scheme, string>> = { ed25519: 'Ed25519', secp256k1: 'secp256k1', p256: 'P-256', hmac: 'HMAC-SHA256' }
const MEDIA_TYPES: Readonly<Record<BodyForm, string>> = {
  json: 'application/json',
  form: 'application/x-www-form-urlencoded',
  text: 'text/plain',
}

/** Defines one version of the brick. `read` converts its settings to those of the newest version. */
export const defineWebhook = <Schema extends z.ZodObject>(
  version: 1 | 2,
  schema: Schema,
  read: (config: z.output<Schema>) => WebhookConfig,
) =>
  defineBrick({
    id: 'webhook',
    version,
    kind: 'trigger',
    title: 'Webhook',
    summary: 'Starts a run when a signed HTTP request arrives, and outputs its payload.',
    keywords: ['http', 'post', 'call', 'callback', 'endpoint', 'hmac', 'github', 'stripe', 'alchemy', 'shopify', 'tradingview', 'http in'],
    icon: 'webhook',
    needs: [],
    config: schema,
    inputs: {},
    outputs: ({ config }) => ({ run: 'signal', time: 'time', ...payloadTypes(read(config)) }),
    check: ({ config }) => checkSettings(read(config)),
    permissions: (config) => {
      const secret = secretOf(read(config))
      return secret === undefined ? {} : { gatewayTrust: true, secrets: [secret] }
    },
    data: { origins: () => ({ time: 'clock', payload: 'whole' }) },
    summaryPhrase: (config) => `when ${describeWebhook(read(config))} arrives`,
    editor: {
      autoWireHints: { aside: ['time'] },
      document: { origin: 'sample', setting: 'sample', json: 'payload' },
      subtitle: (config) => subtitleOf(read(config)),
      rows: (config) => rowsOf(read(config)),
    },
    codes,
    trigger: {
      witness: (config) => (usesPublicKey(signingOf(read(config))) ? 'signed' : 'gateway'),
      trustsGateway: (config) => read(config).trustGateway,
      next: () => null,
      input: () => null,
      sample: (config, nowMs) => ({ body: read(config).sample, timestamp: String(nowMs), signature: '' }),
      freshMs: 600_000,
      delivery: {
        maxBytes: (config) => read(config).maxBytes,
        contentTypes: (config, headers) =>
          isEndpointVerification(read(config), headers) ? undefined : bodiesOf(read(config)).map((form) => MEDIA_TYPES[form]),
        perMinute: (config) => read(config).perMinute,
        secret: (config) => secretOf(read(config)),
        admit: (config, ...rest) => admitMessage(read(config), ...rest),
        verify: (config, ...rest) => verify(read(config), ...rest),
        keyFormat: (config) => keyFormatOf(signingOf(read(config))),
        identifiesWork: (config) => signingOf(read(config)).repeats === 'id',
        sentMs: (input) => timeOf(parseMessage(input).timestamp),
        greet: (config, ...rest) => greet(read(config), ...rest),
        // Some senders accept only status 200, and Slack shows the response to a slash command to its users.
        receipt: (config, { headers }) => ({
          status: senderOf(read(config)) ? 200 : 202,
          empty: read(config).sender === 'slack' && headers['content-type']?.startsWith(MEDIA_TYPES.form) === true,
        }),
        example: (config, url) => exampleOf(read(config), url),
        signSample: (config, test) => signSample(read(config), test),
        sender(config) {
          const sender = senderOf(read(config))
          return (
            sender && {
              name: sender.title,
              setup: sender.setup,
              suffix: sender.signing.scheme === 'word' ? `?${SECRET_TOKEN_NAME}=WORD` : '',
            }
          )
        },
      },
    },
    execute({ config, trigger }) {
      const settings = read(config)
      const { body, timestamp } = parseMessage(trigger)
      return { run: true, time: timeOf(timestamp), ...readPayload(settings, readBody(bodiesOf(settings), body)) }
    },
  })

function describeWebhook(config: WebhookConfig): string {
  const sender = senderOf(config)
  if (!sender) return `a message signed with ${SCHEME_NAMES[config.auth]}`
  return `a message ${sender.signing.scheme === 'word' ? 'with the secret token for' : 'signed by'} ${sender.title}`
}

function subtitleOf(config: WebhookConfig): string {
  const sender = senderOf(config)
  if (!sender) return `Signed with ${SCHEME_NAMES[config.auth]}`
  return sender.signing.scheme === 'word' ? `${sender.title}, not signed` : sender.title
}

function rowsOf(config: WebhookConfig) {
  const signing = signingOf(config)
  const { payload, fields, windowMs } = config
  return [
    {
      label: 'Verified by',
      value: usesPublicKey(signing) ? 'every worker' : signing.scheme === 'word' ? 'the gateway, by token' : 'the gateway',
    },
    { label: 'Payload', value: payload === 'json' ? 'JSON' : Object.keys(fields).join(', ') },
    ...(signing.time ? [{ label: 'Time tolerance', value: `up to ${formatDuration(windowMs)}` }] : []),
  ]
}
