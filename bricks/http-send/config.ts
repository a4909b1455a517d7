import * as z from 'zod'
import { authSettings, durationSetting } from '../kit'
import { accessSettings } from '../kit/access/settings'
import { httpUrl } from '../kit/standards/url/http-url'

export const EXAMPLE_URL = 'https://api.example.com/values'

/** Settings of the HTTP send brick. */
export const httpSendConfig = z.object({
  method: z.enum(['POST', 'PUT', 'PATCH', 'DELETE', 'GET']).default('POST').meta({ title: 'Method', widget: 'select' }),
  url: httpUrl('Use a full URL such as https://api.example.com/orders.')
    .max(2000)
    .default(EXAMPLE_URL)
    .meta({ title: 'URL', widget: 'url', exampleDefault: 'endpoint', description: 'The brick can only send requests to this URL’s host.' }),
  headers: z
    .record(z.string(), z.string())
    .default({})
    .meta({ title: 'Headers', widget: 'headers', description: 'Write API keys as {secret:NAME}.' }),
  contentType: z
    .string()
    .regex(/^[\w.+-]{1,50}\/[\w.+-]{1,100}(?:;[ -~]{1,100})?$/, 'Use a media type such as application/json.')
    .default('application/json')
    .meta({ title: 'Content type', widget: 'text' }),
  ...authSettings(),
  ...accessSettings(authSettings().auth),
  timeoutMs: durationSetting(100, 30_000).default(10_000).meta({ title: 'Timeout', widget: 'duration', unit: 'ms', advanced: true }),
  ignoreBodyErrors: z.boolean().default(false).meta({
    title: 'Ignore errors in the response body',
    widget: 'toggle',
    advanced: true,
    description: 'Counts every 2xx response as sent. Use it if the receiver returns data with a field such as “error”.',
  }),
  followInstallation: z.boolean().optional().meta({
    title: 'Follow the installation’s list',
    since: '0.7.0',
    widget: 'toggle',
    advanced: true,
    description: 'Also ignores those errors if an admin lists the host in PHAT_IGNORE_BODY_ERRORS.',
  }),
})

export type HttpSendConfig = z.output<typeof httpSendConfig>
