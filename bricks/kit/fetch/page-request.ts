import { badInput, type HttpRequest, isLosslessNumber, type Json, parseLossless, writeJson } from '..'
import { withPlainNumbers } from '../json/plain-numbers'
import { formatQuery, parseQuery, type Query, setFields } from '../standards/url/query'
import { parseUrl, withQuery } from '../standards/url/url'
import type { HttpFetchConfig } from './config'

/** Builds the request for another page, with its number, offset or cursor in the query or the body. @throws {Fault} `bad_input`. */
export function buildPageRequest(config: HttpFetchConfig, request: HttpRequest, page: string | number): HttpRequest {
  const name = config.pageParam || (config.pages === 'offset' ? 'offset' : 'page')
  const fields: Query = [[name, String(page)]]
  if (config.pageIn !== 'body') return { ...request, url: withQuery(parseUrl(request.url), fields).href }
  if (config.bodyAs === 'form') return { ...request, body: formatQuery(setFields(parseQuery(request.body ?? ''), fields)) }
  const json = withField(parseLossless(request.body || '{}'), name.split('.'), page)
  const body = writeJson(withPlainNumbers(json))
  return { ...request, body, headers: { 'content-type': 'application/json', ...request.headers } }
}

/** Returns a copy of an object with a field set at a path, such as `variables` and `after`. */
function withField(object: Json, [name = '', ...inside]: string[], value: string | number): Json {
  if (typeof object !== 'object' || object === null || Array.isArray(object) || isLosslessNumber(object))
    throw badInput('body', `it has no place for the page, since “${name}” would be a field of no object`)
  return { ...object, [name]: inside.length === 0 ? value : withField(object[name] ?? {}, inside, value) }
}
