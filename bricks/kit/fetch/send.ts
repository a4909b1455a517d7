import { authTexts, type Host, type HttpRequest, hostOf, ioLimits, onlySecretsOf, requestWithRetries, secretNames } from '..'
import type { Permissions, Usage } from '../definition/permissions'
import { type HttpFetchConfig, pageLimit } from './config'

/** Returns a function that sends a request with the retries and the secrets of these settings. */
export const senderOf = (http: Host['http'], config: HttpFetchConfig) => (request: HttpRequest) =>
  requestWithRetries(http, onlySecretsOf(textsOf(config), { ...request, readXmlDeclaration: true, readMetaCharset: true }), config)

/** Returns the hosts and secrets that a request with these settings needs. */
export function fetchPermissions(config: HttpFetchConfig): Permissions {
  const secrets = secretNames(textsOf(config))
  return { hosts: Array.from({ length: pageLimit(config) }, () => hostOf(config.url)), ...(secrets.length > 0 ? { secrets } : {}) }
}

/** Returns the worst-case usage of a request with these settings. */
export const fetchLimits = (config: HttpFetchConfig): Usage => ioLimits(config, pageLimit(config))

/** Every setting that may hold the name of a secret. */
const textsOf = (config: HttpFetchConfig): string[] => [
  config.url,
  config.body,
  ...[config.query, config.headers, config.form ?? {}].flatMap((fields) => Object.values(fields)),
  ...authTexts(config),
]
