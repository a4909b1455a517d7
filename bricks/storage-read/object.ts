// Reads from S3-compatible stores.

import {
  type ConfigIssue,
  checkFallback,
  checkUrl,
  type ExecuteContext,
  Fault,
  type HttpRequest,
  hostOf,
  onlySecretsOf,
  type Permissions,
  type PortValues,
  plaintextKeyIssue,
  requestWithRetries,
  secretNames,
  wiredText,
} from '../kit'
import { parseUrl, withPath } from '../kit/standards/url/url'
import { bytesOfReply } from '../kit/storage/read-gateway'
import type { StorageReadConfig as Config } from './config'
import { checkHashSetting, hashExpected, notTextFault, outputsOf } from './content'

export function checkObjectSettings(config: Config): ConfigIssue[] {
  const issues = [...checkUrl(config.url, 'url'), ...checkFallback(config, config.expect), ...checkHashSetting(config)]
  if (config.access === 'signed' && secretNames([config.secretKey]).length === 0)
    issues.push(plaintextKeyIssue('secretKey', { from: 0, to: config.secretKey.length }, 'S3_SECRET_KEY'))
  return issues
}

export function objectPermissions({ url, access, accessKey, secretKey }: Config): Permissions {
  const secrets = [...(access === 'signed' ? secretNames([accessKey, secretKey]) : []), ...secretNames([url])]
  return { hosts: [hostOf(url)], ...(secrets.length > 0 ? { secrets } : {}) }
}

/** Reads and verifies the object. One that is not text fails with a fix, unless only its hash is read. */
export async function readObject({ config, inputs, host }: ExecuteContext<Config, 'http'>): Promise<PortValues> {
  const expected = hashExpected(config, inputs)
  const request = onlySecretsOf([config.url], buildRequest(config, inputs))
  const reply = await requestWithRetries(host.http, request, config).catch((cause: unknown) => {
    const isNotText = cause instanceof Fault && cause.code === 'http_encoding' && /not valid .* text/.test(cause.message)
    if (!isNotText) throw cause
    throw notTextFault(cause.message, 'For text in another charset, name the charset in the file’s Content-Type.', cause)
  })
  return outputsOf(config, bytesOfReply(reply), expected, () => reply.body)
}

function buildRequest(config: Config, { path }: PortValues): HttpRequest {
  const { timeoutMs, maxBytes, region, accessKey, secretKey } = config
  const url = parseUrl(config.url)
  return {
    method: 'GET',
    url: (path === undefined ? url : withPath(url, wiredText('path', path))).href,
    headers: {},
    timeoutMs,
    maxBytes,
    ...(config.access === 'signed' ? { sign: { kind: 'aws4', region, accessKey, secretKey } } : {}),
    ...(config.expect === 'hash' ? { bytesOnly: true } : { keepBytes: true }),
  }
}
