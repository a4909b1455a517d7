import { defineBrick, formatDuration } from '../kit'
import { checkSettings } from './check-settings'
import { codes } from './codes'
import { type WebhookConfig, webhookConfig } from './config'
import { exampleOf } from './example'
import { greet, isEndpointVerification } from './handshakes'
import { admitMessage, keyFormatOf, parseMessage, secretOf, timeOf, usesPublicKey, verify } from './message'
import { migrate } from './migrate'
import { payloadTypes, readBody, readPayload } from './payload'
import { SECRET_TOKEN_NAME } from './secret-token'
import { signSample } from './send'
import { type BodyForm, SENDER_IDS } from './senders'
import type { Scheme } from './signature'
import { bodiesOf, senderOf, signingOf } from './signing-settings'

const SCHEME_NAMES: Readonly<Record<Scheme, string>> = { ed25519: 'Ed25519', secp256k1: 'secp256k1', p256: 'P-256', hmac: 'HMAC-SHA256' }
const MEDIA_TYPES: Readonly<Record<BodyForm, string>> = {
  json: 'application/json',
  form: 'application/x-www-form-urlencoded',
  text: 'text/plain',
}

const customSender = { sender: ['own'] }
const withSecret = [{ sender: SENDER_IDS }, { auth: ['hmac'] }]

export default defineBrick({
  id: 'webhook',
  version: 2,
  kind: 'trigger',
  title: 'Webhook',
  summary: 'Starts a run when a signed HTTP request arrives, and outputs its payload.',
  keywords: ['http', 'post', 'call', 'callback', 'endpoint', 'hmac', 'github', 'stripe', 'alchemy', 'shopify', 'tradingview', 'http in'],
  icon: 'webhook',
  needs: [],
  config: webhookConfig,
  settingConditions: {
    auth: customSender,
    publicKey: { ...customSender, auth: ['ed25519', 'secp256k1', 'p256'] },
    secret: withSecret,
    trustGateway: withSecret,
    fields: { payload: ['fields'] },
    signed: customSender,
    signatureHeader: customSender,
    signatureMark: customSender,
    timestampHeader: customSender,
    timeMark: customSender,
    idAt: customSender,
    repeats: customSender,
    secretForm: { ...customSender, auth: ['hmac'] },
    // The other senders do not sign a timestamp.
    windowMs: { sender: ['own', 'stripe', 'slack', 'standard'] },
  },
  inputs: {},
  outputs: ({ config }) => ({ run: 'signal', time: 'time', ...payloadTypes(config) }),
  check: ({ config }) => checkSettings(config),
  permissions: (config) => {
    const secret = secretOf(config)
    return secret === undefined ? {} : { gatewayTrust: true, secrets: [secret] }
  },
  data: { origins: () => ({ time: 'clock', payload: 'whole' }) },
  migrate,
  summaryPhrase: (config) => `when ${describeWebhook(config)} arrives`,
  editor: {
    autoWireHints: { aside: ['time'] },
    document: { origin: 'sample', setting: 'sample', json: 'payload' },
    subtitle: subtitleOf,
    rows: rowsOf,
  },
  codes,
  trigger: {
    witness: (config) => (usesPublicKey(signingOf(config)) ? 'signed' : 'gateway'),
    trustsGateway: (config) => config.trustGateway,
    next: () => null,
    input: () => null,
    sample: (config, nowMs) => ({ body: config.sample, timestamp: String(nowMs), signature: '' }),
    freshMs: 600_000,
    delivery: {
      maxBytes: (config) => config.maxBytes,
      contentTypes: (config, headers) =>
        isEndpointVerification(config, headers) ? undefined : bodiesOf(config).map((form) => MEDIA_TYPES[form]),
      perMinute: (config) => config.perMinute,
      secret: secretOf,
      admit: admitMessage,
      verify,
      keyFormat: (config) => keyFormatOf(signingOf(config)),
      identifiesWork: (config) => signingOf(config).repeats === 'id',
      sentMs: (input) => timeOf(parseMessage(input).timestamp),
      greet,
      // Some senders accept only status 200, and Slack shows the response to a slash command to its users.
      receipt: (config, { headers }) => ({
        status: senderOf(config) ? 200 : 202,
        empty: config.sender === 'slack' && headers['content-type']?.startsWith(MEDIA_TYPES.form) === true,
      }),
      example: exampleOf,
      signSample,
      sender(config) {
        const sender = senderOf(config)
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
    const { body, timestamp } = parseMessage(trigger)
    return { run: true, time: timeOf(timestamp), ...readPayload(config, readBody(bodiesOf(config), body)) }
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
