import { type EventWatch, readDecimal, rescale, type SightedLog } from '../kit'
import { sampleAbiValue } from '../kit/abi/sample-value'
import type { NamedAbiParameter } from '../kit/abi/signature'
import { arrayItemOf, type Decimals, isHashed, rangeOf, scaleOfField } from '../kit/abi/values'
import { type Condition, readCondition } from './condition'
import type { ChainEventConfig } from './config'
import { badFilter, type FilteredField, type Literal } from './literal'
import { layoutOf, readLog, topicOf, writeLog } from './log'

/** The filter for the events that start a run, with a sample event that passes it. */
export type Filter = Pick<EventWatch, 'topics' | 'passes'> & { sample(): Pick<SightedLog, 'topics' | 'data'> }

/** @throws {Fault} `bad_signature`, `bad_filter`. */
export function filterOf(config: ChainEventConfig & Decimals): Filter {
  const event = layoutOf(config.event)
  const scaleOf = (field: NamedAbiParameter) => scaleOfField(field, config)
  const fields = pathsOf(event.inputs)
  const rules = Object.entries(config.where).map(([path, text]) => {
    const named = fields.find((one) => one.path === path)
    if (!named) throw badFilter({ path }, `${event.name} has no such field; it has ${fields.map((one) => one.path).join(', ') || 'none'}`)
    if (arrayItemOf(named) || named.type === 'tuple')
      throw badFilter(named, 'a list or an indexed struct cannot be filtered here; use a Condition after the trigger')
    const field = { ...named, scale: scaleOf(named) }
    const condition = readCondition(field, text)
    return { field, condition, example: exampleOf(field, condition) }
  })
  const ruleOn = (path: string) => rules.find(({ field }) => field.path === path)
  const one = (named: NamedAbiParameter) => [10n ** BigInt(scaleOf(named))].find((whole) => whole < (rangeOf(named.type)?.below ?? 0n))
  return {
    topics: [
      [event.selector],
      ...event.indexed.map((field) => {
        const condition = ruleOn(field.name)?.condition
        return condition?.isExactSet ? [...new Set(condition.named.map((value) => topicOf(field, value)))] : null
      }),
    ],
    passes(log) {
      const values = readLog(event, log, config)
      return rules.every(({ field, condition }) => condition.holds(literalAt(field, values)))
    },
    sample: () => writeLog(event, (field) => sampleAbiValue(field, (path, named) => ruleOn(path)?.example ?? one(named))),
  }
}

/** Flattens structs into their fields, each with a path such as `order.amount`. */
export const pathsOf = (fields: readonly NamedAbiParameter[], within = ''): (NamedAbiParameter & { path: string })[] =>
  fields.flatMap((field) => {
    const path = `${within}${field.name}`
    return field.type === 'tuple' && !field.indexed ? pathsOf(field.components ?? [], `${path}.`) : [{ ...field, path }]
  })

function literalAt({ path, type, scale }: FilteredField, values: unknown): Literal {
  const value = path.split('.').reduce((within, name) => Reflect.get(Object(within), name), values)
  if (typeof value === 'boolean') return value
  return rangeOf(type) ? rescale(readDecimal(String(value)), scale).coefficient : String(value)
}

/** Finds a value that passes the condition. If any does, then so does a listed value or one of its neighbours. */
function exampleOf(field: FilteredField, { named, holds }: Condition): Literal {
  const found = [...named, ...named.flatMap((value) => neighboursOf(field, value))].find(holds)
  if (found === undefined) throw badFilter(field, 'no value matches it, so no run would ever start')
  return found
}

function neighboursOf(field: FilteredField, value: Literal): Literal[] {
  if (typeof value === 'boolean') return [!value]
  if (typeof value === 'bigint') {
    const range = rangeOf(field.type)
    const whole = 10n ** BigInt(field.scale)
    return [value + whole, value - whole, value + 1n, value - 1n].filter(
      (neighbour) => range && neighbour >= range.from && neighbour < range.below,
    )
  }
  if (!isHashed(field) && (field.type === 'string' || field.type === 'bytes')) return [`${value}11`]
  const digits = value.length - 2
  return [
    `0x${BigInt.asUintN(4 * digits, BigInt(value) + 1n)
      .toString(16)
      .padStart(digits, '0')}`,
  ]
}
