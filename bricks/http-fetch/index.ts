import { defineBrick, formatDuration, hostOf, orFallback } from '../kit'
import { checkAccess } from '../kit/access/check-access'
import { accessConditions } from '../kit/access/conditions'
import { errorRulesOf } from '../kit/access/error-rules'
import { accessPermissions, withAccess } from '../kit/access/with-access'
import { checkCount, checkSettings } from '../kit/fetch/check'
import { fetchConditions } from '../kit/fetch/conditions'
import { type HttpFetchConfig, pageLimit } from '../kit/fetch/config'
import { fetchChecked } from '../kit/fetch/fetch-checked'
import { buildRequest } from '../kit/fetch/request'
import { fetchLimits, fetchPermissions, senderOf } from '../kit/fetch/send'
import { plainInputsOf } from '../kit/json/plain-inputs'
import { readingOf } from '../kit/reading'
import { identityOfUrl } from '../kit/sources/identity'
import { parseUrl } from '../kit/standards/url/url'
import { codes } from './codes'
import { httpFetchConfig } from './config'
import { migrate } from './migrate'

export default defineBrick({
  id: 'http-fetch',
  version: 7,
  migrate,
  kind: 'observe',
  title: 'HTTP fetch',
  summary: 'Each worker sends an HTTP request and outputs the response.',
  keywords: [
    'api',
    'rest',
    'url',
    'request',
    'get',
    'post',
    'web',
    'json',
    'pagination',
    'retry',
    'curl',
    'download',
    'api key',
    'csv',
    'http request',
    'oauth2',
    'hmac',
    'client certificate',
  ],
  icon: 'globe',
  needs: ['http'],
  config: httpFetchConfig,
  settingConditions: { ...fetchConditions, ...accessConditions(httpFetchConfig.shape.auth.unwrap().options) },
  inputs: {
    path: { title: 'Path', accepts: ['text'], optional: true },
    query: { title: 'Query', accepts: ['json'], optional: true },
    headers: { title: 'Headers', accepts: ['json'], optional: true },
    body: { title: 'Body', accepts: ['text', 'json'], optional: true },
  },
  outputs: ({ config }) => {
    if (isPaged(config)) return { body: 'json', status: 'decimal' }
    return config.expect === 'json' ? { body: 'json', status: 'decimal', text: 'text' } : { text: 'text', status: 'decimal' }
  },
  check: ({ config, inputs }) => [...checkSettings(config, inputs.body !== undefined), ...checkCount(config), ...checkAccess(config)],
  source: {
    identity: ({ url }) => identityOfUrl(url),
    plainTextSetting: ({ expect }) => (expect === 'json' ? { path: 'expect', value: 'text' } : undefined),
    endpoints: ({ url }) => [{ url }],
    cacheMs: ({ method, maxAgeMs }) => (method === 'GET' ? maxAgeMs : undefined),
  },
  permissions: (config) => accessPermissions(fetchPermissions(config), config),
  limits: fetchLimits,
  data: { origins: () => ({ body: 'whole', text: 'whole', status: 'constant' }) },
  summaryPhrase: (config) => `read ${hostOf(config.url)}`,
  editor: {
    autoWireHints: { aside: ['status'] },
    document: { origin: 'request', setting: 'url', json: 'body', text: 'text' },
    subtitle: (config) => hostOf(config.url),
    rows: (config) => [
      { label: config.method, value: parseUrl(config.url).pathname },
      ...(isPaged(config) ? [{ label: 'Pages', value: `at most ${pageLimit(config)}` }] : []),
      { label: 'Timeout', value: formatDuration(config.timeoutMs), unlessDefault: 'timeoutMs' },
      { label: 'Retries', value: String(config.retries), unlessDefault: 'retries' },
    ],
  },
  codes,
  execute(context) {
    const { config, inputs, host } = context
    const reading = readingOf(context)
    const http = withAccess(host.http, config, { offersRedirects: true, errorRules: errorRulesOf(config) })
    const fetchReply = () => fetchChecked(config, buildRequest(config, plainInputsOf(inputs), reading), senderOf(http, config), reading)
    return orFallback(context, config.expect === 'json' ? { body: 'json' } : { text: 'text' }, fetchReply)
  },
})

const isPaged = ({ pages = 'one' }: HttpFetchConfig): boolean => pages !== 'one'
