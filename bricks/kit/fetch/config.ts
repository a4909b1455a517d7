import * as z from 'zod'
import { type AuthSettings, durationSetting, failureSettings, signedAuthSettings } from '..'
import { httpUrl } from '../standards/url/http-url'
import { pageSettings } from './page-settings'

/** The settings that say what is requested. */
export const requestSettings = {
  method: z.enum(['GET', 'POST', 'PUT', 'PATCH', 'DELETE', 'HEAD']).default('GET').meta({ title: 'Method', widget: 'select' }),
  url: httpUrl('Use a full URL such as https://api.example.com/price.')
    .max(2000)
    .default('https://market.demo.invalid/coinbase/products/ETH-USD/ticker')
    .meta({
      title: 'URL',
      widget: 'url',
      exampleDefault: 'endpoint',
      placeholder: 'https://api.example.com/price',
      description: 'The brick can only send requests to this URL’s host.',
    }),
  query: z.record(z.string(), z.string()).default({}).meta({ title: 'Query', widget: 'map', description: 'Added to the URL after “?”.' }),
  headers: z
    .record(z.string(), z.string())
    .default({})
    .meta({ title: 'Headers', widget: 'headers', description: 'Anyone can read these in the bundle. Write API keys as {secret:NAME}.' }),
  body: z.string().max(20_000).default('').meta({ title: 'Body', widget: 'code', language: 'json' }),
  expect: z
    .enum(['json', 'text'])
    .default('json')
    .meta({ title: 'Response format', widget: 'select', description: 'JSON numbers keep their full precision.' }),
  timeoutMs: durationSetting(100, 30_000)
    .default(5000)
    .meta({ title: 'Timeout', widget: 'duration', unit: 'ms', description: 'Per attempt, including the download.' }),
  retries: z.int().min(0).max(3).default(1).meta({ title: 'Retries', widget: 'number', advanced: true }),
  backoffMs: durationSetting(0, 5000)
    .default(250)
    .meta({ title: 'Retry delay', widget: 'duration', unit: 'ms', description: 'Doubles with each retry.', advanced: true }),
  maxBytes: z
    .int()
    .min(1)
    .max(4_194_304)
    .default(262_144)
    .meta({ title: 'Max response size', widget: 'number', unit: 'bytes', advanced: true }),
  bodyAs: z.enum(['json', 'form', 'text']).optional().meta({
    title: 'Body format',
    widget: 'select',
    placeholder: 'JSON, unchecked',
    description: '“json” is validated, “form” is built from the form fields, and “text” is sent unchanged.',
    advanced: true,
  }),
  form: z.record(z.string(), z.string()).optional().meta({ title: 'Form fields', widget: 'map', advanced: true }),
}

const replySettings = {
  errorField: z.string().max(2000).optional().meta({
    title: 'Error path',
    widget: 'path',
    placeholder: '$.error',
    description: 'A response with a value at this path fails, even if its status is 2xx.',
    advanced: true,
  }),
}

const lastSettings = {
  maxAgeMs: durationSetting(0, 3_600_000).optional().meta({
    title: 'Cache duration',
    widget: 'duration',
    unit: 'ms',
    description: 'How long a worker may reuse its own response. Workers never share responses.',
    advanced: true,
  }),
  ...failureSettings(),
}

const checkSettings = {
  errorBody: z
    .enum(['fail', 'accept'])
    .optional()
    .meta({
      title: 'If the body reports an error',
      widget: 'select',
      placeholder: 'fail',
      names: { fail: 'fail', accept: 'use it as data' },
      description: 'For example, an “error” field or “success”: false with status 200.',
      advanced: true,
    }),
  partialList: z
    .enum(['fail', 'accept'])
    .optional()
    .meta({
      title: 'If there are more pages',
      widget: 'select',
      placeholder: 'fail',
      names: { fail: 'fail', accept: 'use the first page only' },
      description: 'Applies if the response is one page of a longer list.',
      advanced: true,
    }),
  pagedBody: z
    .enum(['items', 'reply'])
    .optional()
    .meta({
      title: 'Paginated output',
      widget: 'select',
      placeholder: 'the items',
      names: { items: 'the items', reply: 'the response, with all items' },
      description: 'With the whole response, paths written for one page keep working.',
      advanced: true,
    }),
}

/** The settings that follow those of the request and its authentication. */
export const responseSettings = { ...replySettings, ...pageSettings, ...lastSettings, ...checkSettings }

/** The settings of a request and its response, which HTTP fetch and Sources share. */
export const checkedFetchConfig = z.object({ ...requestSettings, ...signedAuthSettings(), ...responseSettings })

/** Those settings, with defaults applied. */
export type HttpFetchConfig = Omit<z.output<typeof checkedFetchConfig>, 'auth'> & Pick<AuthSettings, 'auth'>

/** How many pages a run reads at most. */
export const pageLimit = ({ pages = 'one', maxPages = 5 }: HttpFetchConfig): number => (pages === 'one' ? 1 : maxPages)
