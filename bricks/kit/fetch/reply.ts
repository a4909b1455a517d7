import { compilePath, decimalLiteral, Fault, type HttpReply, hostOf, type Json, writeJson } from '..'
import { holdsErrorDetails } from '../http/error-body'
import type { HttpFetchConfig } from './config'

/** Parses a reply as JSON, and rejects it if its error field is set. @throws {Fault} `not_json`, `too_deep`, `http_error_body`. */
export function readReply({ errorField }: HttpFetchConfig, url: string, { body }: HttpReply, parse: (text: string) => Json): Json {
  const json = parse(body)
  const error = errorField ? compilePath(errorField).select(json).find(holdsErrorDetails) : undefined
  if (error === undefined) return json
  throw new Fault('http_error_body', `${hostOf(url)} answered with an error: ${stringify(error)}.`, {
    remedy: 'Look up the error in the source’s documentation. The cause may be the request, the API key or the source itself.',
  })
}

const stringify = (value: Json): string => {
  const text = decimalLiteral(value) ?? writeJson(value)
  return text.replace(/\s+/g, ' ').slice(0, 160)
}
