import { badInput, type HttpRequest, isLosslessNumber, refuseHeader, type Value, withAuth, withoutSecrets, writeJson } from '../kit'
import { parseUrl } from '../kit/standards/url/url'
import type { GraphqlConfig } from './config'

/** Builds a run’s request. Wired variables override those of the settings, and numbers are kept exact. */
export function buildRequest(config: GraphqlConfig, wired: Value | undefined): HttpRequest {
  const headers: Record<string, string> = { accept: 'application/json', 'content-type': 'application/json' }
  for (const [name, value] of Object.entries(config.headers)) {
    const problem = refuseHeader(name, value)
    if (problem) throw badInput('headers', problem)
    headers[name.toLowerCase()] = value
  }
  const body = writeJson({ query: config.query, variables: { ...config.variables, ...variablesOf(wired) } })
  const request: HttpRequest = {
    method: 'POST',
    url: parseUrl(config.url).href,
    headers,
    body,
    timeoutMs: config.timeoutMs,
    maxBytes: config.maxBytes,
  }
  return withAuth(request, config)
}

/** The variables that arrive by wire. @throws {Fault} `bad_input`. */
export function variablesOf(wired: Value | undefined): Record<string, Value> {
  if (wired === undefined) return {}
  if (typeof wired !== 'object' || wired === null || Array.isArray(wired) || isLosslessNumber(wired))
    throw badInput('variables', 'it needs an object of names and values')
  withoutSecrets('variables', writeJson(wired))
  return Object.fromEntries(Object.entries(wired))
}
