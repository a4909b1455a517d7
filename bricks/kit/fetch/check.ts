import {
  type ConfigIssue,
  checkAuth,
  checkFallback,
  checkHeaders,
  checkUrl,
  compilePath,
  Fault,
  keysInFields,
  keysInJson,
  parseLossless,
} from '..'
import type { HttpFetchConfig } from './config'
import { countsItems } from './page-settings'

/** Reports invalid settings. `bodyWired` says whether the body input is wired. */
export function checkSettings(config: HttpFetchConfig, bodyWired: boolean): ConfigIssue[] {
  return [
    ...checkUrl(config.url, 'url'),
    ...checkHeaders(config.headers),
    ...keysInFields(config.query, 'query'),
    ...keysInFields(config.form ?? {}, 'form'),
    ...keysInJson(config.body, 'body'),
    ...checkBody(config, bodyWired),
    ...checkPages(config),
    ...checkAuth(config),
    ...checkSignedForm(config),
    ...checkFallback(config, config.expect),
  ]
}

/** Kraken’s signature needs a form body, to which the worker adds a nonce. */
function checkSignedForm({ auth, authExchange, method, bodyAs }: HttpFetchConfig): ConfigIssue[] {
  if (auth !== 'exchange' || authExchange !== 'kraken') return []
  const issueWithFix = (path: string, value: string, title: string): ConfigIssue[] => [
    {
      code: 'auth_incomplete',
      path,
      message: 'Kraken requires signed requests to be POST requests with a form body.',
      fix: { title, path, value },
    },
  ]
  if (method !== 'POST') return issueWithFix('method', 'POST', 'Use POST')
  return bodyAs === 'form' ? [] : issueWithFix('bodyAs', 'form', 'Send a form')
}

function checkBody(config: HttpFetchConfig, bodyWired: boolean): ConfigIssue[] {
  const { method, body, bodyAs, form = {} } = config
  const hasBody = bodyAs === 'form' ? Object.keys(form).length > 0 : body !== ''
  if (method === 'GET' || method === 'HEAD')
    return hasBody || bodyWired
      ? [
          {
            code: 'body_not_sent',
            severity: 'warning',
            // The form hides the body for these methods unless a diagnostic points at it, and the user must be able to remove it.
            path: hasBody ? (bodyAs === 'form' ? 'form' : 'body') : 'method',
            message: `${method} sends no body. Choose POST, or remove the body.`,
            fix: { title: 'Use POST', path: 'method', value: 'POST' },
          },
        ]
      : []
  if (bodyAs !== 'json' || body === '' || bodyWired) return []
  return faultOf(() => parseLossless(body)) ? [{ code: 'bad_json_body', path: 'body', message: 'The body is not JSON.' }] : []
}

function checkPages(config: HttpFetchConfig): ConfigIssue[] {
  const { expect, pages = 'one', errorField = '', itemsPath = '', nextPath = '', pageParam = '', totalPath = '' } = config
  const issues: ConfigIssue[] = []
  const needsJson = (path: string, what: string) =>
    issues.push({
      code: 'needs_json',
      path,
      message: `${what} can only be read from a JSON response.`,
      fix: { title: 'Read the response as JSON', path: 'expect', value: 'json' },
    })
  if (expect === 'text' && errorField !== '') needsJson('errorField', 'An error field')
  if (errorField !== '') issues.push(...badPath('errorField', errorField))
  if (pages === 'one') return issues
  if (expect === 'text') needsJson('pages', 'Pages')
  if (itemsPath !== '') issues.push(...badPath('itemsPath', itemsPath))
  if (totalPath !== '') issues.push(...badPath('totalPath', totalPath))
  if (pages === 'link' || pages === 'cursor')
    issues.push(
      ...(nextPath === ''
        ? [{ code: 'bad_pages', path: 'nextPath', message: 'Enter the path of the next page’s cursor or link in the response.' }]
        : badPath('nextPath', nextPath)),
    )
  if (pages === 'cursor' && pageParam === '')
    issues.push({ code: 'bad_pages', path: 'pageParam', message: 'Enter the name of the parameter that carries the cursor.' })
  return issues
}

/** Reports a page parameter in the body of a request that has no body, and an offset parameter that is used as a page number. */
export function checkCount({ pages = 'one', pageParam = '', pageIn, method }: HttpFetchConfig): ConfigIssue[] {
  if (pages !== 'one' && pageIn === 'body' && (method === 'GET' || method === 'HEAD'))
    return [
      {
        code: 'bad_pages',
        path: 'pageIn',
        message: `${method} sends no body, so the page parameter cannot go there.`,
        fix: { title: 'Put it in the query string', path: 'pageIn', value: 'query' },
      },
    ]
  if (pages !== 'number' || !countsItems(pageParam)) return []
  return [
    {
      code: 'pages_by_offset',
      severity: 'warning',
      path: 'pages',
      message: `“${pageParam}” is an item offset, but it increases by 1 per page, so items would be skipped or read twice.`,
      fix: { title: 'Paginate by offset', path: 'pages', value: 'offset' },
    },
  ]
}

function badPath(field: string, path: string): ConfigIssue[] {
  const fault = faultOf(() => compilePath(path))
  return fault ? [{ code: fault.code, path: field, message: fault.message }] : []
}

function faultOf(attempt: () => unknown): Fault | undefined {
  try {
    attempt()
    return undefined
  } catch (error) {
    return Fault.from(error)
  }
}
