import { badInput, type HttpRequest, type PortValues, refuseHeader, wiredPairs, wiredText, withAuth, writeJson } from '..'
import { formatQuery, setFields } from '../standards/url/query'
import { parseUrl, withPath, withQuery } from '../standards/url/url'
import type { HttpFetchConfig } from './config'

/** Builds a run’s request from the settings, overridden by wired inputs. Scheme, host and port always come from the settings. */
export function buildRequest(config: HttpFetchConfig, inputs: PortValues): HttpRequest {
  let url = parseUrl(config.url)
  if (inputs.path !== undefined) url = withPath(url, wiredText('path', inputs.path))
  url = withQuery(url, [...Object.entries(config.query), ...wiredPairs('query', inputs.query)])
  const headers = headersOf(config, inputs)
  const body = bodyOf(config, inputs)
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

function bodyOf(config: HttpFetchConfig, { body }: PortValues): Body | undefined {
  if (config.method === 'GET' || config.method === 'HEAD') return undefined
  if (config.bodyAs === 'form') {
    const fields = setFields(Object.entries(config.form ?? {}), wiredPairs('body', body))
    return { text: formatQuery(fields), type: 'application/x-www-form-urlencoded' }
  }
  const text = body === undefined ? config.body : typeof body === 'string' ? body : writeJson(body)
  if (text === '') return undefined
  const type = config.bodyAs === 'text' ? 'text/plain; charset=utf-8' : 'application/json'
  return { text, type, raw: body !== undefined }
}
