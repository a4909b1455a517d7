import { canonicalDecimal, decimalLiteral, Fault, formatType, type Json, parseType, refuseValue, type Value, type WireType } from '..'
import { mapAccounts } from '../chains/accounts'
import { decodeSs58 } from '../chains/ss58'
import type { ExecuteContext } from '../definition/execute'
import { isJsonObject } from '../json/json-fields'
import { describeSecondsIn } from '../time/seconds-in-value'
import { isRecentSeconds } from '../time/unix-seconds'
import { truncate } from '../truncate'
import { readTypedText } from '../typed-text'
import type { ScriptConfig } from './config'

type ResultConfig = Pick<ScriptConfig, 'output' | 'ss58'>

/**
 * Converts a script’s return value to its output’s type. A time is a date, or Unix ms that cannot be seconds.
 * @throws {Fault} `time_unit`, `bad_value`, `script_type`.
 */
export function readResult(returned: Json, { config, nowMs }: Pick<ExecuteContext<ResultConfig, never>, 'config' | 'nowMs'>): Value {
  const type = parseType(config.output)
  refuseSeconds(describeSecondsIn(type, returned, 'result'))
  const value = convertResult(returned, config, nowMs)
  // `new Date(seconds)` gives a day in early 1970. Other early dates stay valid.
  refuseSeconds(describeSecondsIn(type, value, 'result', isRecentSeconds))
  return value
}

function refuseSeconds(seconds: string | undefined): void {
  if (seconds === undefined) return
  throw new Fault('time_unit', `The script returned a time that could be seconds: ${seconds}`, {
    remedy: 'Multiply Unix seconds by 1000, as in new Date(seconds * 1000).',
  })
}

/**
 * Numbers become canonical decimals, hex becomes lower case, and a plain number is
 * accepted as a price. @throws {Fault} `script_type`.
 */
function convertResult(returned: Json, { output, ss58 }: ResultConfig, nowMs: number): Value {
  const type = parseType(output)
  const withSs58 = () =>
    coerceToType(
      type,
      mapAccounts(type, returned, (text) => decodeSs58(text) ?? text),
      nowMs,
    )
  const value = ss58 ? withSs58() : coerceToType(type, returned, nowMs)
  const reason = refuseValue(type, value)
  if (reason === undefined) return value
  const needsSs58 = refuseValue(type, withSs58()) === undefined
  throw new Fault('script_type', `The script returned ${excerpt(returned)}, which is not of type ${formatType(type)}: ${reason}.`, {
    remedy: needsSs58 ? 'Turn on “Accept SS58 addresses” under More settings.' : 'Return a value of that type, or change “Result type”.',
    ...(needsSs58 && { fixes: [{ title: 'Accept SS58 addresses', settings: { ss58: true } }] }),
  })
}

function coerceToType(type: WireType, value: Json, nowMs: number): Value {
  switch (type.kind) {
    case 'time':
      return typeof value === 'string' ? readTypedText(type, value, { name: 'result' }) : value
    case 'decimal':
      return decimalOf(value) ?? value
    case 'bytes':
    case 'address':
      return typeof value === 'string' ? value.toLowerCase() : value
    case 'price': {
      const given = isJsonObject(value) ? value : { amount: value }
      const amount = decimalOf(given.amount ?? null)
      if (amount === undefined) return value
      return { base: type.base ?? null, quote: type.quote ?? null, timeMs: nowMs, sources: ['script'], ...given, amount }
    }
    case 'list':
      return Array.isArray(value) ? value.map((item) => coerceToType(type.of, item, nowMs)) : value
    case 'record':
      if (!isJsonObject(value)) return value
      return Object.fromEntries(
        Object.entries(value).map(([name, field]) => {
          const fieldType = Object.hasOwn(type.fields, name) ? type.fields[name] : undefined
          return [name, fieldType ? coerceToType(fieldType, field, nowMs) : field]
        }),
      )
    case 'optional':
      return value === null ? null : coerceToType(type.of, value, nowMs)
    default:
      return value
  }
}

function decimalOf(value: Json): string | undefined {
  const literal = decimalLiteral(value)
  if (literal === undefined) return undefined
  try {
    return canonicalDecimal(literal)
  } catch {
    // The caller reports the mismatch for the value as a whole.
    return undefined
  }
}

function excerpt(value: Json): string {
  const text = JSON.stringify(value)
  return text.length > 60 ? `${truncate(text, 60)}…` : text
}
