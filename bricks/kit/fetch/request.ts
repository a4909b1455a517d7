import {
  badInput,
  type HttpRequest,
  type PortValues,
  refuseHeader,
  type Value,
  wiredPairs,
  wiredRepeatedFields,
  wiredText,
  withAuth,
  writeJson,
} from '..'
import type { Reading } from '../reading'
import { asRepeatedFields, formatQuery, type RepeatedFields, setRepeatedFields } from '../standards/url/query'
import { parseUrl, withPath, withRepeatedQuery } from '../standards/url/url'
import { asWarning } from '../warning'
import type { HttpFetchConfig } from './config'

/** Builds a run’s request from the settings, overridden by wired inputs. Scheme, host and port always come from the settings. */
export function buildRequest(config: HttpFetchConfig, inputs: PortValues, reading?: Reading): HttpRequest {
  let url = parseUrl(config.url)
  if (inputs.path !== undefined) url = withPath(url, wiredText('path', inputs.path))
  url = withRepeatedQuery(url, [...asRepeatedFields(Object.entries(config.query)), ...wiredFields('query', inputs.query, reading)])
  const headers = headersOf(config, inputs)
  const body = bodyOf(config, inputs, reading)
  if (body && headers['content-type'] === undefined) headers['content-type'] = body.type
  const request: HttpRequest = {
    method: config.method,
    url: url.href,
    headers,
    ...(body ? { body: body.text } : {}),
    ...(body?.raw ? { rawBody: true } : {}),
    timeoutMs: config.timeoutMs,
    maxBytes: config.maxBytes,
    ...(config.maxAgeMs ? { maxAgeMs: config.maxAgeMs } : {}),
  }
  return withAuth(request, config)
}

function wiredFields(port: string, value: Value | undefined, reading: Reading | undefined): RepeatedFields {
  const fields = wiredRepeatedFields(port, value)
  const [emptyName] = fields.find(([, values]) => values.length === 0) ?? []
  if (emptyName !== undefined)
    reading?.explain(
      asWarning(`The list “${emptyName}” at ${port} is empty, so the request lacks this key, and the source may not filter by it.`),
    )
  return fields
}

function headersOf(config: HttpFetchConfig, inputs: PortValues): Record<string, string> {
  const headers: Record<string, string> = config.expect === 'json' ? { accept: 'application/json' } : {}
  for (const [name, value] of [...Object.entries(config.headers), ...wiredPairs('headers', inputs.headers)]) {
    const problem = refuseHeader(name, value)
    if (problem) throw badInput('headers', problem)
    headers[name.toLowerCase()] = value
  }
  return headers
}

interface Body {
  text: string
  type: string
  /** Set for a wired body, in which secret references must not be substituted. */
  raw?: boolean
}

function bodyOf(config: HttpFetchConfig, { body }: PortValues, reading: Reading | undefined): Body | undefined {
  if (config.method === 'GET' || config.method === 'HEAD') return undefined
  if (config.bodyAs === 'form') {
    const fields = setRepeatedFields(Object.entries(config.form ?? {}), wiredFields('body', body, reading))
    return { text: formatQuery(fields), type: 'application/x-www-form-urlencoded' }
  }
  const text = body === undefined ? config.body : typeof body === 'string' ? body : writeJson(body)
  if (text === '') return undefined
  const type = config.bodyAs === 'text' ? 'text/plain; charset=utf-8' : 'application/json'
  return { text, type, raw: body !== undefined }
}
