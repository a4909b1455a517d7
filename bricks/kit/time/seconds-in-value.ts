import { isJsonObject } from '../json/json-fields'
import type { WireType } from '../types/types'
import type { Value } from '../types/values'
import { couldBeSeconds, describeBothUnits } from './unix-seconds'

/**
 * Looks for a number that stands for a time and could be Unix seconds, also inside lists, records and prices. Returns a sentence with both readings
 * of the first one. `path` names the value.
 *
 * @example
 * describeSecondsIn(parseType('list<time>'), [1_893_456_000], 'value') // => '1893456000 at value[0] is 2030-01-01T00:00:00Z as Unix …'
 */
export function describeSecondsIn(type: WireType, value: Value | undefined, path: string, isSeconds = couldBeSeconds): string | undefined {
  if (type.kind === 'optional') return describeSecondsIn(type.of, value, path, isSeconds)
  if (type.kind === 'time' && typeof value === 'number' && isSeconds(value)) return `${value} at ${path} ${describeBothUnits(value)}.`
  if (type.kind === 'price' && isJsonObject(value)) return describeSecondsIn({ kind: 'time' }, value.timeMs, `${path}.timeMs`, isSeconds)
  if (type.kind === 'list' && Array.isArray(value))
    return value.map((item: Value, index) => describeSecondsIn(type.of, item, `${path}[${index}]`, isSeconds)).find(Boolean)
  if (type.kind === 'record' && isJsonObject(value))
    return Object.entries(type.fields)
      .map(([name, field]) => describeSecondsIn(field, value[name], `${path}.${name}`, isSeconds))
      .find(Boolean)
  return undefined
}
