import * as z from 'zod'
import { authSettings, durationSetting } from '../kit'
import { accessSettings } from '../kit/access/settings'
import { httpUrl } from '../kit/standards/url/http-url'

export const EXAMPLE_URL = 'https://hooks.example.com/phat'
export const EXAMPLE_SERVER = 'smtp.example.com:587'

/** Where a notification goes. */
export const CHANNELS = ['webhook', 'slack', 'discord', 'telegram', 'email'] as const

/** Settings of the Notify brick. */
export const notifyConfig = z.object({
  channel: z
    .enum(CHANNELS)
    .default('webhook')
    .meta({
      title: 'Send to',
      widget: 'select',
      names: { webhook: 'Webhook', slack: 'Slack', discord: 'Discord', telegram: 'Telegram', email: 'E-mail' },
    }),
  message: z
    .string()
    .min(1, 'Enter a message.')
    .max(2000)
    .default('The agreed value is {{value}}.')
    .meta({ title: 'Message', widget: 'text', description: 'Each {{name}} placeholder adds an input with that name.' }),
  url: httpUrl('Enter a full URL, such as https://hooks.example.com/phat.').max(2000).default(EXAMPLE_URL).meta({
    title: 'URL',
    widget: 'url',
    exampleDefault: 'endpoint',
    placeholder: 'https://hooks.slack.com/services/{secret:SLACK_HOOK}',
    description: 'The webhook URL. Put any token that it contains in a secret.',
  }),
  ...authSettings(),
  ...accessSettings(authSettings().auth),
  skipConfirmation: z.boolean().optional().meta({
    title: 'Skip the confirmation',
    since: '0.7.0',
    widget: 'toggle',
    advanced: true,
    description: 'Counts a message as sent before Discord has stored it. Use it for a compatible service that sends no confirmation.',
  }),
  token: z
    .string()
    .max(200)
    .default('{secret:TELEGRAM_TOKEN}')
    .meta({ title: 'Bot token', widget: 'secret', description: 'A secret that is allowed for api.telegram.org.' }),
  chat: z
    .string()
    .max(100)
    .default('')
    .meta({ title: 'Chat ID', widget: 'text', placeholder: '-1001234567890', description: 'The chat’s numeric ID or @name.' }),
  server: z
    .string()
    .max(260)
    .regex(/^(?:[a-z0-9.-]+|\[[0-9a-f:.]+\]):[1-9]\d{0,4}$/, 'Enter the host and port in lower case, such as smtp.example.com:587.')
    .default(EXAMPLE_SERVER)
    .meta({ title: 'Mail server', widget: 'text', exampleDefault: 'endpoint', description: 'The SMTP host and port.' }),
  security: z
    .enum(['starttls', 'tls', 'none'])
    .default('starttls')
    .meta({ title: 'Encryption', widget: 'select', description: 'Use STARTTLS for port 587, and TLS for port 465.' }),
  user: z
    .string()
    .max(200)
    .default('')
    .meta({ title: 'User name', widget: 'text', description: 'Leave it empty if the server needs no authentication.' }),
  password: z
    .string()
    .max(200)
    .default('{secret:SMTP_PASSWORD}')
    .meta({ title: 'Password', widget: 'secret', description: 'A secret that is allowed for the server’s host and port.' }),
  from: z
    .string()
    .max(200)
    .default('')
    .meta({ title: 'From', widget: 'text', placeholder: 'Oracle <oracle@example.com>', description: 'The sender’s address.' }),
  to: z
    .array(z.email('Enter an e-mail address, such as me@example.com.'))
    .max(20)
    .default([])
    .meta({ title: 'To', widget: 'list', description: 'Up to 20 recipients.' }),
  subject: z
    .string()
    .max(200)
    .default('An agreed value')
    .meta({ title: 'Subject', widget: 'text', description: 'Can contain {{name}} placeholders.' }),
  timeoutMs: durationSetting(100, 30_000)
    .default(10_000)
    .meta({ title: 'Timeout', widget: 'duration', unit: 'ms', description: 'Applies to each attempt.', advanced: true }),
})

/** Settings of the Notify brick, with defaults applied. */
export type NotifyConfig = z.output<typeof notifyConfig>
