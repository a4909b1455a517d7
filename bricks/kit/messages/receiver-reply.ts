import type { HttpReply } from '../host'
import { findErrorBody, withoutEmptyErrors } from '../http/error-body'
import { retryAfterMs } from '../http/http'
import { decimalLiteral, type Json, parseLossless } from '../json/json'
import { isJsonObject, type JsonObject } from '../json/json-fields'
import { parseDate } from '../standards/time-zones/parse-date'
import { truncate } from '../truncate'
import { storeError } from './store-error'

const CONFIRMATION = /^(?:(?:data|event|message|request|webhook) )?(?:accepted|created|queued|received|saved|sent|stored)\b/i
const FAILURE = /(?<!\b(?:0|no) )\b(?:denied|fail(?:ed|ure)?|invalid|limited|not (?:allowed|found|sent))\b/i
/** A code of the receiver’s own, which has no agreed meaning, unlike an HTTP status. */
const OWN_CODE = /^[1-9]\d{3,}$/

/**
 * Whether a receiver’s JSON reply reports an error. It applies `findErrorBody`, with exceptions for webhooks: a receiver’s custom `code`
 * is judged by the message beside it, and a `Note` field is not taken for Alpha Vantage’s rate limit.
 */
function reportsError(reply: JsonObject, ignoresEmptyErrors: boolean): boolean {
  const message = textOf(reply.message ?? reply.msg)
  const hasOwnCode = OWN_CODE.test(textOf(reply.code))
  if (hasOwnCode && FAILURE.test(message)) return true
  const isConfirmed = reply.success === true || reply.ok === true || CONFIRMATION.test(message)
  const isHarmless = (key: string, value: Json) =>
    key === 'Note' || key === 'Information' || /^no_?error$/i.test(textOf(value)) || (key === 'code' && hasOwnCode && isConfirmed)
  const envelope = Object.fromEntries(Object.entries(reply).filter(([key, value]) => !isHarmless(key, value)))
  return findErrorBody(ignoresEmptyErrors ? withoutEmptyErrors(envelope) : envelope) !== undefined
}

const textOf = (value: Json | undefined): string => decimalLiteral(value ?? null) ?? ''

/** An error that a receiver reports in the body of a reply whose status means success. */
export interface ReportedError {
  detail: string
  isTransient: boolean
}

export const MAX_DETAIL_LENGTH = 200
const TRANSIENT_STORE_ERROR = /^(?:InternalError|ServiceUnavailable|SlowDown|RequestTimeout|OperationAborted|ConditionalRequestConflict)\b/
const TRANSIENT_TEXT = /(?:rate|frequency).?limit|too many requests|internal.(?:server.)?error|service.unavailable/i
const TEAMS_ERROR = 'Webhook message delivery failed'
/** Two delays that differ by at least this factor are taken to be the same delay, once in seconds and once in milliseconds. */
const UNIT_MISMATCH_FACTOR = 500

/** Whether a body is the error document of an S3-compatible store that asks for a retry. Some of them come with a 4xx status. */
export const isTransientStoreError = (body: string): boolean => TRANSIENT_STORE_ERROR.test(storeError(body)?.detail ?? '')

/**
 * Finds an error in the body of a 2xx reply: S3’s `<Error>` document, the text of a Microsoft Teams connector, or a JSON envelope such as
 * the `"ok": false` of Slack and Telegram. Fields that only repeat `sentBody` are data, since many APIs return what they stored.
 */
export function findReportedError({ status, body }: HttpReply, sentBody = '', ignoresEmptyErrors = false): ReportedError | undefined {
  const stored = storeError(body)
  if (stored) return { detail: stored.detail, isTransient: isTransientStoreError(body) }
  if (body.startsWith(TEAMS_ERROR)) return { detail: shorten(body), isTransient: !/HTTP error 4(?!08|29)\d\d/.test(body) }
  // A 201 confirms that something was created, so its body describes that resource.
  if (status === 201) return undefined
  const reply = parseObject(body)
  const sent = parseObject(sentBody)
  const isEcho = (key: string, value: Json) => Object.hasOwn(sent, key) && JSON.stringify(sent[key]) === JSON.stringify(value)
  if (!reportsError(Object.fromEntries(Object.entries(reply).filter(([key, value]) => !isEcho(key, value))), ignoresEmptyErrors))
    return undefined
  const detail = shorten(body)
  return { detail, isTransient: /^(?:429|5\d\d)$/.test(decimalLiteral(reply.error_code ?? null) ?? '') || TRANSIENT_TEXT.test(detail) }
}

/**
 * Returns how long a receiver asks the sender to wait, in ms, or 0. It reads the Retry-After header, Discord’s `retry_after` and Telegram’s
 * `parameters.retry_after`. The longer delay wins, unless it is in ms by mistake, as in old versions of Discord’s API.
 */
export function requestedDelayMs(reply: HttpReply): number {
  const json = parseObject(reply.body)
  const inBody = json.retry_after ?? (json.parameters && isJsonObject(json.parameters) ? json.parameters.retry_after : null)
  // An HTTP date is compared with the receiver’s own Date header, so that a wrong clock on either side does not matter.
  const receivedAtMs = parseDate(reply.headers.date ?? '') || reply.receivedAtMs
  const headerMs = secondsToMs(reply.headers['retry-after']) || retryAfterMs({ ...reply, receivedAtMs })
  const bodyMs = secondsToMs(decimalLiteral(inBody ?? null))
  const [shorter, longer] = [Math.min(headerMs, bodyMs), Math.max(headerMs, bodyMs)]
  return shorter > 0 && longer >= shorter * UNIT_MISMATCH_FACTOR ? shorter : longer
}

const secondsToMs = (text = ''): number => (/^\d{1,9}(?:\.\d+)?$/.test(text.trim()) ? Math.ceil(Number(text) * 1000) : 0)

const shorten = (text: string): string => truncate(text.trim().replace(/\s+/g, ' '), MAX_DETAIL_LENGTH)

/** Parses a JSON object. Any other text gives an empty object, because receivers may answer in any format. */
function parseObject(text: string): JsonObject {
  try {
    const json = parseLossless(text)
    return isJsonObject(json) ? json : {}
  } catch {
    return {}
  }
}
