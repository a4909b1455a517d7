import { formatType, type InputTypes, keysOfPath, type WireType } from '../kit'
import type { JsonSelectConfig } from './config'
import { typeOfChoice } from './convert'

/** The type of one selected value. */
export function typeOf(config: JsonSelectConfig, inputs: InputTypes): string {
  const { as, unit, scale } = config
  if (as === 'same') return formatType(typeAt(inputs.json, keysOfPath(config.path)))
  if (as !== 'decimal' || unit === '') return typeOfChoice(config)
  return scale === undefined ? `decimal(${unit})` : `decimal(${unit},${scale})`
}

const JSON_TYPE: WireType = { kind: 'json' }

/** Returns the type at a path of keys and indices within a type, or `json` if it is not known. */
export function typeAt(type: WireType = JSON_TYPE, keys: readonly (string | number)[] | undefined): WireType {
  const [key, ...rest] = keys ?? ['']
  if (key === undefined) return type
  if (type.kind === 'optional') return typeAt(type.of, keys)
  if (type.kind === 'list' && typeof key === 'number') return typeAt(type.of, rest)
  if (type.kind === 'record' && typeof key === 'string' && Object.hasOwn(type.fields, key)) return typeAt(type.fields[key], rest)
  return JSON_TYPE
}
