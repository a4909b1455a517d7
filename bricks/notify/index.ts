import { type ConfigIssue, checkAuth, defineBrick, type InputPort, keysInUrl, plaintextKeyIssue, secretNames, truncate } from '../kit'
import { checkAccess } from '../kit/access/check-access'
import { accessConditions } from '../kit/access/conditions'
import { accessPermissions } from '../kit/access/with-access'
import { DEMO_INBOX_URL } from '../kit/http/demo-host'
import { parseUrl } from '../kit/standards/url/url'
import { compose } from './compose'
import { type NotifyConfig, notifyConfig } from './config'
import { migrate } from './migrate'
import { destinationHost, secretTexts, send } from './send'
import { hasStrayBraces, placeholdersOf } from './template'

const TITLES = { webhook: 'a webhook', slack: 'Slack', discord: 'Discord', telegram: 'Telegram', email: 'by e-mail' } as const

const DESTINATIONS: Partial<Record<NotifyConfig['channel'], string>> = {
  webhook: 'your webhook’s address under “URL”',
  slack: 'your Slack webhook’s address under “URL”',
  discord: 'your Discord webhook’s address under “URL”',
  email: 'your SMTP host and port under “Mail server”',
}

const URL_CHANNELS = { channel: ['webhook', 'slack', 'discord'] }
const WEBHOOK = { channel: ['webhook'] }
const TELEGRAM = { channel: ['telegram'] }
const EMAIL = { channel: ['email'] }
const SETTING_CONDITIONS = {
  url: URL_CHANNELS,
  auth: WEBHOOK,
  authName: { ...WEBHOOK, auth: ['basic', 'header', 'query'] },
  ...accessConditions(notifyConfig.shape.auth.unwrap().options, WEBHOOK),
  skipConfirmation: { channel: ['discord'] },
  token: TELEGRAM,
  chat: TELEGRAM,
  server: EMAIL,
  security: EMAIL,
  user: EMAIL,
  password: EMAIL,
  from: EMAIL,
  to: EMAIL,
  subject: EMAIL,
}

export default defineBrick({
  id: 'notify',
  version: 7,
  migrate,
  kind: 'effect',
  title: 'Notify',
  summary: 'Sends a message to Slack, Discord, Telegram, e-mail or a webhook.',
  acceptsCorrections: true,
  keywords: [
    'telegram',
    'slack',
    'discord',
    'e-mail',
    'email',
    'webhook',
    'alert',
    'alarm',
    'message',
    'notification',
    'smtp',
    'oauth2',
    'hmac',
    'client certificate',
  ],
  icon: 'bell',
  needs: ['http', 'mail'],
  config: notifyConfig,
  settingConditions: SETTING_CONDITIONS,
  inputs: (config) => Object.fromEntries(namesOf(config).map((name): [string, InputPort] => [name, { title: name, accepts: ['any'] }])),
  outputs: {},
  check: ({ config }) => checkSettings(config),
  permissions: (config) => {
    const secrets = secretNames(secretTexts(config))
    const own = { hosts: [destinationHost(config)], ...(secrets.length > 0 ? { secrets } : {}) }
    return config.channel === 'webhook' ? accessPermissions(own, config) : own
  },
  limits: ({ timeoutMs }) => ({ requests: 1, bytes: 65_536, timeMs: timeoutMs }),
  summaryPhrase: (config) => `notify ${TITLES[config.channel]}${config.channel === 'webhook' ? ` at ${destinationHost(config)}` : ''}`,
  editor: {
    describeMissing: ({ channel }) =>
      `Notify has no destination for its message. In its settings, enter ${DESTINATIONS[channel]}, or change “Send to”.`,
    subtitle: (config) => destinationHost(config),
    rows: ({ channel, message }) => [
      { label: 'Send to', value: channel },
      { label: 'Message', value: message.length > 40 ? `${truncate(message, 39)}…` : message },
    ],
  },
  codes: {
    notify_incomplete: {
      title: 'The notification cannot be sent',
      cause: 'A setting that the channel needs is empty, or a placeholder in the text is not closed.',
      remedy: 'Complete the marked setting.',
    },
    demo_destination: {
      title: 'Nobody receives the message',
      cause: 'Notify sends to the demo inbox, which lets a template run offline and discards every message.',
      remedy: 'Enter your own destination in Notify.',
    },
    notify_refused: {
      title: 'The message was rejected',
      cause: 'The service responded that it did not accept the message.',
      remedy: 'Check the chat ID, and that the bot may post in the chat.',
    },
  },
  execute(context) {
    context.explain(`To ${destinationHost(context.config)}, once it is agreed: ${compose(context).preview}`)
    return {}
  },
  effect: {
    perform: (context) => send(context, compose(context)),
    results: (config) => [{ kind: 'action', verb: 'send', object: describeMessage(config) }],
    describe: (context) => ({ action: `send a message to ${destinationHost(context.config)}`, content: compose(context).preview }),
  },
})

function describeMessage(config: NotifyConfig): string {
  if (config.channel === 'email') return 'an e-mail'
  return config.channel === 'webhook' ? `a message to ${destinationHost(config)}` : `to ${TITLES[config.channel]}`
}

/** Returns the input names that the templates use. A message without placeholders is wired only through its `run` port. */
const namesOf = ({ channel, message, subject }: NotifyConfig): string[] =>
  placeholdersOf(channel === 'email' ? `${message} ${subject}` : message).filter((name) => name !== 'run')

function checkSettings(config: NotifyConfig): ConfigIssue[] {
  const { channel, message, subject, url, chat, from, to, security, user } = config
  const issues: ConfigIssue[] = []
  const incomplete = (path: string, text: string) => issues.push({ code: 'notify_incomplete', path, message: text })
  for (const [path, text] of [
    ['message', message],
    ['subject', subject],
  ] as const)
    if (hasStrayBraces(text)) incomplete(path, 'A placeholder is not closed or has an invalid name. Write it like {{value}}.')
  if (channel === 'telegram' && chat === '') incomplete('chat', 'Enter the chat ID, such as -1001234567890 or @prices.')
  if (channel === 'email') {
    if (from === '') incomplete('from', 'Enter the sender’s address.')
    if (to.length === 0) incomplete('to', 'Add at least one recipient.')
    if (security === 'none')
      issues.push({
        code: 'insecure_url',
        severity: 'warning',
        path: 'security',
        message: 'The e-mail is sent unencrypted. Use STARTTLS or TLS.',
      })
  }
  const hasUrl = channel === 'webhook' || channel === 'slack' || channel === 'discord'
  if (hasUrl) issues.push(...checkUrl(url))
  if (hasUrl && url === DEMO_INBOX_URL)
    issues.push({
      code: 'demo_destination',
      severity: 'warning',
      path: 'url',
      message: `The message goes to the demo inbox, which discards it. Enter ${DESTINATIONS[channel]}, or change “Send to”.`,
    })
  if (channel === 'webhook') issues.push(...keysInUrl(url, 'url'), ...checkAuth(config))
  const [firstCredential] = secretTexts(config)
  const needsSecret = channel === 'slack' || channel === 'discord' || channel === 'telegram' || (channel === 'email' && user !== '')
  if (needsSecret && firstCredential !== undefined && secretNames(secretTexts(config)).length === 0) issues.push(plainKeyWarning(config))
  if (channel === 'webhook') issues.push(...checkAccess(config))
  return issues
}

/** Warns about a channel’s plaintext credential. For a webhook, that is the part of its URL after the service’s fixed prefix. */
function plainKeyWarning({ channel, url, token, password }: NotifyConfig): ConfigIssue {
  if (channel === 'telegram') return plaintextKeyIssue('token', { from: 0, to: token.length }, 'TELEGRAM_TOKEN')
  if (channel === 'email') return plaintextKeyIssue('password', { from: 0, to: password.length }, 'SMTP_PASSWORD')
  const from = /^[^/]*\/\/[^/]*\/(?:services\/|api\/webhooks\/)?/.exec(url)?.[0].length ?? 0
  return plaintextKeyIssue('url', { from, to: url.length }, `${channel.toUpperCase()}_HOOK`)
}

function checkUrl(text: string): ConfigIssue[] {
  const url = parseUrl(text)
  if (url.username !== '' || url.password !== '')
    return [
      {
        code: 'credentials_in_url',
        path: 'url',
        message: 'The URL contains a user name or password, which anyone could read in the bundle. Remove them.',
      },
    ]
  if (url.protocol === 'http:')
    return [
      {
        code: 'insecure_url',
        severity: 'warning',
        path: 'url',
        message: `The message to ${url.host} is sent over http, so it can be read or changed in transit. Use https if the host supports it.`,
        fix: { title: 'Use https', path: 'url', value: text.replace(/^http:/i, 'https:') },
      },
    ]
  return []
}
