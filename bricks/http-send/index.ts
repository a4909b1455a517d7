import {
  authConditions,
  authTexts,
  type ConfigIssue,
  checkAuth,
  checkHeaders,
  checkUrl,
  defineBrick,
  type EffectContext,
  type HttpRequest,
  hostOf,
  type InputTypes,
  type PortValues,
  secretNames,
  withAuth,
} from '../kit'
import { checkAccess } from '../kit/access/check-access'
import { accessConditions } from '../kit/access/conditions'
import { receiptRulesOf } from '../kit/access/error-rules'
import { accessPermissions, withAccess } from '../kit/access/with-access'
import { bodyOf, bodyPreview } from '../kit/http/body'
import { withPlainNumbers } from '../kit/json/plain-numbers'
import { type BodyErrorPolicy, installationPolicy, sendRequest } from '../kit/messages/send-request'
import { type HttpSendConfig as Config, httpSendConfig } from './config'
import { migrate } from './migrate'

const MAX_REPLY_BYTES = 262_144

export default defineBrick({
  id: 'http-send',
  version: 5,
  migrate,
  kind: 'effect',
  title: 'HTTP send',
  summary: 'After agreement, one worker sends an HTTP request with your method and body.',
  keywords: ['post', 'put', 'patch', 'delete', 'webhook', 'callback', 'api', 'oauth2', 'hmac', 'client certificate'],
  icon: 'send',
  needs: ['http'],
  config: httpSendConfig,
  settingConditions: { ...authConditions, ...accessConditions(httpSendConfig.shape.auth.unwrap().options) },
  inputs: { body: { title: 'Body', accepts: ['any'], optional: true } },
  outputs: {},
  check: ({ config, inputs }) => [
    ...checkUrl(config.url, 'url'),
    ...checkHeaders(config.headers),
    ...checkAuth(config),
    ...checkBody(config, inputs),
    ...checkAccess(config),
  ],
  permissions(settings) {
    const secrets = secretNames([settings.url, ...Object.values(settings.headers), ...authTexts(settings)])
    return accessPermissions({ hosts: [hostOf(settings.url)], ...(secrets.length > 0 ? { secrets } : {}) }, settings)
  },
  limits: ({ timeoutMs }) => ({ requests: 1, bytes: MAX_REPLY_BYTES, timeMs: timeoutMs }),
  summaryPhrase: ({ method, url }) => `send a ${method} to ${hostOf(url)}`,
  editor: {
    subtitle: ({ url }) => hostOf(url),
    rows: ({ method }) => [{ label: 'Method', value: method }],
  },
  execute({ config: settings, inputs, explain }) {
    const { method, url, body = '' } = requestOf(settings, inputs, '')
    explain(`${method} to ${hostOf(url)}, once it is agreed${body && `: ${bodyPreview(body)}`}`)
    return {}
  },
  effect: {
    async perform(context) {
      const { config: settings, inputs, host, idempotencyKey } = context
      const request = withAuth(requestOf(settings, inputs, idempotencyKey), settings)
      const bodyErrors = bodyErrorsOf(context)
      const http = withAccess(host.http, settings, { errorRules: receiptRulesOf(bodyErrors.isIgnored) })
      const { reply, caveat } = await sendRequest(http, request, { code: 'receiver_refused', acceptsSeeOther: true, bodyErrors })
      return [`Sent to ${hostOf(settings.url)}, which responded with ${reply.status}.`, caveat].filter(Boolean).join(' ')
    },
    describe({ config: settings, inputs }) {
      const { method, url, body = '' } = requestOf(settings, inputs, '')
      return { action: `send a ${method} request to ${hostOf(url)}`, content: body }
    },
    results: (config) => [{ kind: 'action', verb: 'send', object: `a ${config.method} request to ${hostOf(config.url)}` }],
    overwrites: ({ method }) => method === 'PUT',
  },
})

const headersOf = ({ headers }: Config) => Object.fromEntries(Object.entries(headers).map(([name, value]) => [name.toLowerCase(), value]))

const contentTypeOf = (config: Config): string => headersOf(config)['content-type'] ?? config.contentType

function checkBody({ contentType, method }: Config, { body }: InputTypes): ConfigIssue[] {
  const issues: ConfigIssue[] = []
  const isHex = body?.kind === 'address' || body?.kind === 'bytes'
  if (contentType === 'application/json' && isHex)
    issues.push({
      code: 'bad_input',
      path: 'contentType',
      message: 'A bare hex string is not valid JSON.',
      fix: { title: 'Send it as text', path: 'contentType', value: 'text/plain' },
    })
  if (method === 'GET' && body)
    issues.push({
      code: 'bad_input',
      path: 'method',
      message: 'GET sends no body.',
      fix: { title: 'Use POST', path: 'method', value: 'POST' },
    })
  return issues
}

function bodyErrorsOf(context: EffectContext<Config, 'http'>): BodyErrorPolicy {
  const { ignoreBodyErrors, followInstallation, url } = context.config
  if (followInstallation && !ignoreBodyErrors) return installationPolicy(context, url)
  return {
    isIgnored: ignoreBodyErrors,
    howToIgnore: 'turn on “Ignore errors in the response body” in the brick, and deploy the new version',
  }
}

function requestOf(config: Config, { body }: PortValues, key: string): HttpRequest {
  const { method, url, timeoutMs } = config
  const request = {
    method,
    url,
    headers: { 'idempotency-key': key, ...headersOf(config) },
    rawBody: true,
    timeoutMs,
    maxBytes: MAX_REPLY_BYTES,
  }
  if (body === undefined) return request
  const type = contentTypeOf(config)
  return { ...request, headers: { ...request.headers, 'content-type': type }, body: bodyOf(withPlainNumbers(body), type) }
}
