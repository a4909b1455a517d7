import * as z from 'zod'
import { authSettings, durationSetting, failureSettings, signedAuthSettings } from '../kit'
import { firstPageSettings, pageSettings } from './page-settings'

const requestSettings = {
  method: z.enum(['GET', 'POST', 'PUT', 'PATCH', 'DELETE', 'HEAD']).default('GET').meta({ title: 'Method', widget: 'select' }),
  url: z
    .url({ protocol: /^https?$/, error: 'Use a full address such as https://api.example.com/price.' })
    .max(2000)
    .default('https://market.demo.invalid/coinbase/products/ETH-USD/ticker')
    .meta({
      title: 'URL',
      widget: 'url',
      placeholder: 'https://api.example.com/price',
      description: 'Its host is the only one this brick may reach.',
    }),
  query: z.record(z.string(), z.string()).default({}).meta({ title: 'Query', widget: 'map', description: 'Added to the URL after “?”.' }),
  headers: z
    .record(z.string(), z.string())
    .default({})
    .meta({ title: 'Headers', widget: 'headers', description: 'Sent as they are and visible to everyone: no keys here.' }),
  body: z
    .string()
    .max(20_000)
    .default('')
    .meta({ title: 'Body', widget: 'code', language: 'json', description: 'Sent with POST, PUT, PATCH and DELETE.' }),
  expect: z
    .enum(['json', 'text'])
    .default('json')
    .meta({ title: 'Reply', widget: 'select', description: 'JSON is read without losing a digit.' }),
  timeoutMs: durationSetting(100, 30_000)
    .default(5000)
    .meta({ title: 'Wait at most', widget: 'duration', unit: 'ms', description: 'For each attempt, until its last byte.' }),
  retries: z.int().min(0).max(3).default(1).meta({ title: 'Retries', widget: 'number', advanced: true }),
  backoffMs: durationSetting(0, 5000)
    .default(250)
    .meta({ title: 'First retry after', widget: 'duration', unit: 'ms', description: 'Doubles with each further retry.', advanced: true }),
  maxBytes: z
    .int()
    .min(1)
    .max(4_194_304)
    .default(262_144)
    .meta({ title: 'Largest reply', widget: 'number', unit: 'bytes', advanced: true }),
  // Absent in bundles that are older than these settings, so none has a default.
  bodyAs: z.enum(['json', 'form', 'text']).optional().meta({
    title: 'Body as',
    widget: 'select',
    placeholder: 'JSON, unchecked',
    description: 'JSON is checked, a form is made of the fields below, text is sent as it is.',
    advanced: true,
  }),
  form: z.record(z.string(), z.string()).optional().meta({ title: 'Form fields', widget: 'map', advanced: true }),
}

const replySettings = {
  errorField: z.string().max(2000).optional().meta({
    title: 'Error at',
    widget: 'path',
    placeholder: '$.error',
    description: 'A path. A reply with something there is a failure, although its status is good.',
    advanced: true,
  }),
}

const lastSettings = {
  maxAgeMs: durationSetting(0, 3_600_000).optional().meta({
    title: 'Reply may be as old as',
    widget: 'duration',
    unit: 'ms',
    description: 'A worker may use its own reply again for this long. It never sees another worker’s.',
    advanced: true,
  }),
  ...failureSettings(),
}

/** Settings of the HTTP fetch brick. */
export const httpFetchConfig = z.object({ ...requestSettings, ...signedAuthSettings(), ...replySettings, ...pageSettings, ...lastSettings })

/** Settings from version 3 on, which detects error bodies and further pages. */
export const checkedFetchConfig = httpFetchConfig.extend({
  errorBody: z
    .enum(['fail', 'accept'])
    .optional()
    .meta({
      title: 'If the reply reports an error',
      widget: 'select',
      placeholder: 'fail',
      names: { fail: 'fail', accept: 'use it as data' },
      description: 'Such as “error” or “success”: false with status 200.',
      advanced: true,
    }),
  partialList: z
    .enum(['fail', 'accept'])
    .optional()
    .meta({
      title: 'If the reply has more pages',
      widget: 'select',
      placeholder: 'fail',
      names: { fail: 'fail', accept: 'use the first page only' },
      description: 'Applies while “Pages” is one.',
      advanced: true,
    }),
  pagedBody: z
    .enum(['items', 'reply'])
    .optional()
    .meta({
      title: 'Body of all pages',
      widget: 'select',
      placeholder: 'the items',
      names: { items: 'the items', reply: 'the reply, with all items' },
      description: 'With the reply, paths written for one page keep working.',
      advanced: true,
    }),
})

/** Settings from version 3 on, complete. */
export type CheckedFetchConfig = z.output<typeof checkedFetchConfig>

/** Settings of its first version, all of which the newest knows. */
export const firstConfig = z.object({ ...requestSettings, ...authSettings(), ...replySettings, ...firstPageSettings, ...lastSettings })

/** Settings of the HTTP fetch brick, complete. */
export type HttpFetchConfig = z.output<typeof httpFetchConfig>

/** How many pages a run reads at most. */
export const pageLimit = ({ pages = 'one', maxPages = 5 }: HttpFetchConfig): number => (pages === 'one' ? 1 : maxPages)
