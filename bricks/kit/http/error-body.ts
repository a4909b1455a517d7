import { decimalLiteral, isLosslessNumber, type Json } from '../json/json'
import { isJsonObject, type JsonObject, normalizeName } from '../json/json-fields'

const ERROR_FIELD = /^(?:err|errors?|errorcode|errcode|errno|errormessage|retcode)$/
const SUCCESS_FLAG = /^(?:success|ok|issuccess)$/
const STATUS_FIELD = /^(?:status|result|response|stat)$/
const MESSAGE_FIELD = /^(?:message|msg|retmsg|errmsg|reason|description|detail|errortype)$/
/** The fields of an envelope. In a reply that has others, “failed” may describe the requested thing, such as a payment. */
const ENVELOPE_FIELD = /^(?:status|statuscode|stat|code?|data|results?|response|success|ok|errors?|timestamp|time|requestid)$/

/**
 * Returns the fields with which a 2xx reply reports an error, or undefined if it reports none. Only the reply's envelope is read, because
 * an `error` deeper inside may be data.
 *
 * @example
 * findErrorBody({ success: false, data: [] }) // => { success: false }
 * findErrorBody({ error: [], result: 1 }) // => undefined
 */
export function findErrorBody(body: Json): JsonObject | undefined {
  if (Array.isArray(body))
    return body
      .filter((item) => isJsonObject(item) && 'jsonrpc' in item)
      .map(findErrorBody)
      .find(Boolean)
  if (!isJsonObject(body)) return undefined
  // Alpha Vantage reports a rate limit with one of these fields and nothing else.
  if (/^(?:Note|Information)$/.test(Object.keys(body).join())) return body
  const fields = Object.entries(body).map(([key, value]) => ({ key, name: normalizeName(key), value }))
  const messages = fields.filter(({ name, value }) => MESSAGE_FIELD.test(name) && typeof value === 'string' && value !== '')
  const isEnvelope = fields.every(({ name }) => ENVELOPE_FIELD.test(name) || MESSAGE_FIELD.test(name))
  const error = fields.find(({ name, value }) => {
    const text = (decimalLiteral(value) ?? '').toLowerCase()
    // A fraction, as in `{"value": 5, "error": 0.2}`, is a margin of error.
    if (ERROR_FIELD.test(name)) return holdsError(value) && !/^(?:ok|success|none|null|false|no error|200|\d*\.\d+)$/.test(text)
    if (SUCCESS_FLAG.test(name)) return value === false || text === 'false' || (isEnvelope && text === '0')
    if (name === 'status' && isJsonObject(value)) return holdsError(value.error_code ?? null)
    if (STATUS_FIELD.test(name) && /^(?:error|err|notok|request_denied|over_query_limit|invalid_request)$/.test(text)) return true
    if (!isEnvelope) return false
    if (STATUS_FIELD.test(name) && /^fail(?:ed|ure)?$/.test(text)) return true
    if (name === 'status' && value === false) return messages.length > 0
    if (name === 'status' && text === '0') return isEtherscanError(body)
    // OpenWeather calls its code `cod`.
    return /^(?:code?|status|statuscode)$/.test(name) && messages.length > 0 && isErrorCode(text, messages[0]?.value)
  })
  return error && Object.fromEntries([error, ...messages].map(({ key, value }) => [key, value]))
}

/** Whether a value at an error field reports an error. Sources write “no error” as null, false, 0, "00000", or something empty. */
export function holdsError(value: Json): boolean {
  if (value === null || value === false) return false
  if (Array.isArray(value)) return value.length > 0
  if (typeof value === 'object' && !isLosslessNumber(value)) return Object.keys(value).length > 0
  return !/^\s*[-+]?0*(?:\.0*)?\s*$/.test(String(value))
}

/** Whether anything in a value, at any depth, reports an error. Unlike `holdsError`, it does not count keys or items that are empty. */
export function holdsErrorDetails(value: Json): boolean {
  if (Array.isArray(value)) return value.some(holdsErrorDetails)
  return isJsonObject(value) ? Object.values(value).some(holdsErrorDetails) : holdsError(value)
}

/**
 * Sets the error fields that hold only empty values to null, so that `findErrorBody` passes them. A reply with nothing else in it stays as
 * it is, because there the error field is the answer.
 *
 * @example
 * withoutEmptyErrors({ errors: { token: [] }, rate: 2 }) // => { errors: null, rate: 2 }
 * withoutEmptyErrors({ errors: { token: [] } }) // => { errors: { token: [] } }
 */
export function withoutEmptyErrors(body: Json): Json {
  if (Array.isArray(body)) return body.map((item) => (isJsonObject(item) && 'jsonrpc' in item ? withoutEmptyErrors(item) : item))
  if (!isJsonObject(body)) return body
  const isError = (key: string) => ERROR_FIELD.test(normalizeName(key))
  const fields = Object.entries(body)
  const isRpcField = (key: string) => 'jsonrpc' in body && (key === 'jsonrpc' || key === 'id')
  if (fields.every(([key, value]) => value === null || isError(key) || isRpcField(key))) return body
  const cleared = fields.map(([key, value]) => {
    if (isError(key) && !holdsErrorDetails(value)) return [key, null]
    return [key, normalizeName(key) === 'status' && isJsonObject(value) ? withoutEmptyErrors(value) : value]
  })
  return Object.fromEntries(cleared)
}

/** Etherscan also sends status "0" with an empty list, which is no error: “No transactions found”. */
const isEtherscanError = ({ status, message, result }: JsonObject): boolean =>
  status === '0' &&
  typeof message === 'string' &&
  result !== undefined &&
  !/^(?:ok|success)/i.test(message) &&
  !(Array.isArray(result) && /^no .* found/i.test(message))

const isErrorCode = (code: string, message: Json | undefined): boolean =>
  /^(?:-\d+|[3-9]\d{2,})$/.test(code) && !/^(?:ok|success)/i.test(String(message))
