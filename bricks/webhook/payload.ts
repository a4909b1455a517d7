import {
  canonicalDecimal,
  decimalLiteral,
  Fault,
  formatType,
  type Json,
  type PortValues,
  parseLossless,
  parseType,
  refuseValue,
  sourceJson,
  type Value,
  type WireType,
} from '../kit'
import { addressToHex } from '../kit/chains/accounts'
import { isJsonObject } from '../kit/json/json-fields'
import { parseDate } from '../kit/standards/time-zones/parse-date'
import { parseQuery, type Query } from '../kit/standards/url/query'
import type { WebhookConfig } from './config'
import type { BodyForm } from './senders'

/** Returns the types of the output ports that come from the message’s body. */
export const payloadTypes = ({ payload, fields }: Pick<WebhookConfig, 'payload' | 'fields'>): Record<string, string> =>
  payload === 'json' ? { payload: 'json' } : { payload: formatType(recordOf(fields)), ...fields }

const recordOf = (fields: Readonly<Record<string, string>>): WireType => ({
  kind: 'record',
  fields: Object.fromEntries(Object.entries(fields).map(([name, type]) => [name, parseType(type)])),
})

const BEGINS_AS_JSON = /^\s*[[{]/

/** Parses a message’s body, with numbers kept exact. @throws {Fault} `webhook_payload`. */
export function readBody(bodies: readonly BodyForm[], body: string): Json {
  if (bodies.includes('form') && !BEGINS_AS_JSON.test(body)) return readForm(parseQuery(body))
  try {
    return parseLossless(body)
  } catch (cause) {
    if (bodies.includes('text') && !BEGINS_AS_JSON.test(body)) return body
    throw payloadFault('The message is not JSON', cause)
  }
}

/** Senders that post forms put their JSON in the field `payload`. Any other form becomes an object of strings. */
function readForm(form: Query): Json {
  const payload = form.find(([name]) => name === 'payload')?.[1]
  return payload === undefined ? Object.fromEntries(form) : readBody(['json'], payload)
}

/** Serializes JSON as a message’s body. @throws {Fault} `webhook_payload`. */
export function serializeBody(json: Json): string {
  try {
    return sourceJson(json)
  } catch (cause) {
    throw payloadFault('The message contains invalid Unicode (a lone surrogate)', cause)
  }
}

/** Converts a message’s body to the outputs that the settings define. @throws {Fault} `webhook_payload`. */
export function readPayload({ payload, fields }: Pick<WebhookConfig, 'payload' | 'fields'>, json: Json): PortValues {
  if (payload === 'json') return { payload: json }
  const record = isJsonObject(json) ? toWireValue({ ...recordOf(fields) }, json, 'the message') : undefined
  if (!isJsonObject(record)) throw payloadFault('The message is not a JSON object')
  return { ...record, payload: record }
}

/** A time in ms below this (1973) was certainly meant in seconds. */
const MIN_MS = 100_000_000_000
const ISO_TIME = /^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(?:\.\d+)?(?:Z|[+-]\d\d:\d\d)$/

/** Converts a JSON value to a wire type, and validates it. `where` names the value in errors. */
function toWireValue(type: WireType, value: Json | undefined, where: string): Value {
  if (type.kind === 'optional') return value === undefined || value === null ? null : toWireValue(type.of, value, where)
  const found = value === undefined ? undefined : convert(type, value, where)
  const reason = found === undefined ? 'it is missing' : refuseValue(type, found)
  if (reason !== undefined || found === undefined) throw payloadFault(`${capitalize(where)} is not ${formatType(type)}: ${reason}`)
  return found
}

function convert(type: WireType, value: Json, where: string): Value {
  switch (type.kind) {
    case 'decimal': {
      const literal = decimalLiteral(value)
      if (literal === undefined) throw payloadFault(`${capitalize(where)} is no number`)
      try {
        return canonicalDecimal(literal)
      } catch (cause) {
        throw payloadFault(`${capitalize(where)} is no number`, cause)
      }
    }
    case 'time': {
      const ms = typeof value === 'string' && ISO_TIME.test(value) ? parseDate(value) : value
      if (typeof ms === 'number' && Math.abs(ms) < MIN_MS)
        throw payloadFault(`${capitalize(where)} is a time in seconds, and milliseconds are needed`)
      return ms
    }
    case 'bytes':
      return typeof value === 'string' ? value.toLowerCase() : value
    case 'address':
      return typeof value === 'string' ? addressToHex(type.chain, value) : value
    case 'price':
      return isJsonObject(value) ? { ...value, amount: toWireValue({ kind: 'decimal' }, value.amount, `${where}.amount`) } : value
    case 'list':
      return Array.isArray(value) ? value.map((item, index) => toWireValue(type.of, item, `${where}[${index}]`)) : value
    case 'record':
      if (!isJsonObject(value)) return value
      return Object.fromEntries(
        Object.entries(type.fields).map(([name, field]) => [
          name,
          toWireValue(
            field,
            Object.hasOwn(value, name) ? value[name] : undefined,
            where === 'the message' ? `“${name}”` : `${where}.${name}`,
          ),
        ]),
      )
    default:
      return value
  }
}

const capitalize = (text: string): string => text.charAt(0).toUpperCase() + text.slice(1)

const payloadFault = (message: string, cause?: unknown): Fault =>
  new Fault('webhook_payload', `${message}.`, {
    remedy: 'Send a payload that matches the trigger’s settings, or change the settings and deploy again.',
    cause,
  })
