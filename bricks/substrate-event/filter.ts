import { add, canonicalJson, Fault, readDecimal, subtract, type Value, writeDecimal } from '../kit'
import { isJsonObject } from '../kit/json/json-fields'
import { memberOf } from '../kit/substrate/encode'
import { entryName } from '../kit/substrate/excerpt-schema'
import { decodeResults, encodeField, type Field, resultsOf } from '../kit/substrate/fields'
import { readArgument } from '../kit/substrate/read-argument'
import { eventOf, type SubstrateEventConfig } from './config'

/** The condition on one field. */
export interface Condition {
  holds(value: Value): boolean
  /**
   * Candidates for a sample event: the condition’s own values and their neighbours. If any value passes, one of these or a default does.
   */
  examples: readonly Value[]
}

const COMPARE: Readonly<Record<string, (difference: bigint) => boolean>> = {
  '<': (difference) => difference < 0n,
  '<=': (difference) => difference <= 0n,
  '>': (difference) => difference > 0n,
  '>=': (difference) => difference >= 0n,
}

/** Returns the fault for a filter that cannot work. */
export const badFilter = (name: string, why: string): Fault =>
  new Fault('bad_event_filter', `The filter on “${name}” ${why}.`, { remedy: 'Correct or remove it under “Filter”.' })

/** Parses the filters of the settings, by field name. A filter on an unknown field is an error, since it would let every event pass. */
export function conditionsOf(config: SubstrateEventConfig): Map<string, Condition> {
  const entry = eventOf(config)
  const fields = resultsOf(entry, config.amounts)
  return new Map(
    Object.entries(config.arguments)
      .filter(([, text]) => text.trim() !== '')
      .map(([name, text]) => {
        const field = fields.find((one) => one.name === name)
        const fieldNames = fields.map((one) => one.name).join(', ') || 'none'
        if (!field) throw badFilter(name, `names no field of ${entryName(entry)}, which has ${fieldNames}`)
        return [name, readCondition(config, field, text.trim())]
      }),
  )
}

/** Encodes a value and decodes it again, which validates it and gives the form that an event has. @throws {Fault} `bad_argument`. */
export function normalise(config: SubstrateEventConfig, field: Field, value: Value): Value {
  const entry = eventOf(config)
  const bytes = encodeField(entry, field, value, config.amounts)
  return decodeResults({ ...entry, fields: [[field.name, field.typeId]] }, bytes, config.amounts)[field.name] ?? null
}

const anyOf = (all: readonly Condition[]): Condition => ({
  holds: (value) => all.some((one) => one.holds(value)),
  examples: all.flatMap(({ examples }) => examples),
})

const allOf = (all: readonly Condition[]): Condition => ({ ...anyOf(all), holds: (value) => all.every((one) => one.holds(value)) })

/** Parses `a`, `a, b` and `!= a, b`. Numbers also take `>= a` and `a..b`, joined by `and` and `or`. @throws {Fault} `bad_event_filter`. */
function readCondition(config: SubstrateEventConfig, field: Field, text: string): Condition {
  const { kind } = field.wire.kind === 'optional' ? field.wire.of : field.wire
  const fail = (why: string) => badFilter(field.name, why)

  function literal(item: string): Value {
    if (item.trim() === '') throw fail('lacks a value')
    try {
      return normalise(config, field, readArgument(eventOf(config), field, item.trim()))
    } catch (error) {
      throw fail(`is invalid: ${Fault.from(error).message.replace(/^The argument |\.$/g, '')}`)
    }
  }

  function comparison(sign: string, item: string): Condition {
    const value = literal(item)
    if (typeof value !== 'string') throw fail(`needs a number after ${sign}`)
    const bound = readDecimal(value)
    const holds = (other: Value) => typeof other === 'string' && COMPARE[sign]?.(subtract(readDecimal(other), bound).coefficient) === true
    return { holds, examples: withNeighbours(value) }
  }

  function withNeighbours(value: Value): Value[] {
    if (kind !== 'decimal' || typeof value !== 'string') return [value]
    const step = { coefficient: 1n, scale: memberOf(config.amounts, field.name)?.decimals ?? 0 }
    return [value, ...[add, subtract].map((move) => writeDecimal(move(readDecimal(value), step)))]
  }

  function match(item: string): Condition {
    const [from, to, ...more] = kind === 'decimal' ? item.split('..') : []
    if (from !== undefined && to !== undefined && more.length === 0) return allOf([comparison('>=', from), comparison('<=', to)])
    // The name of a variant matches whatever data the variant holds.
    if (kind === 'json' && field.variants.includes(item.trim()))
      return { holds: (value) => isJsonObject(value) && value.type === item.trim(), examples: [] }
    const value = literal(item)
    const expectedJson = canonicalJson(value)
    return { holds: (other) => canonicalJson(other) === expectedJson, examples: withNeighbours(value) }
  }

  function term(source: string): Condition {
    const [, sign = '', rest = ''] = /^([<>=]=?|!=)?\s*(.*)$/s.exec(source.trim()) ?? []
    if (Object.hasOwn(COMPARE, sign)) {
      if (kind !== 'decimal') throw fail(`uses ${sign}, but the field is not a number`)
      return comparison(sign, rest)
    }
    // JSON, quoted bytes and free text may contain commas of their own.
    const isOneValue = /^["[{(]/.test(rest) || (kind === 'text' && field.variants.length === 0)
    const anyListed = anyOf((isOneValue ? [rest] : rest.split(',')).map(match))
    return sign === '!=' ? { ...anyListed, holds: (value) => !anyListed.holds(value) } : anyListed
  }

  if (kind !== 'decimal') return term(text)
  if (/\d,\d/.test(text)) throw fail('is ambiguous: write 1000 or 0.5 for one number, or put a space after each comma for several')
  return anyOf(text.split(/\sor\s/i).map((choice) => allOf(choice.split(/\sand\s/i).map(term))))
}
