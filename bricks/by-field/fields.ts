import {
  amountOf,
  canonicalDecimal,
  decimalLiteral,
  Fault,
  isLosslessNumber,
  type Json,
  readDecimal,
  refuseValue,
  rescale,
  type Value,
  type WireType,
} from '../kit'
import { identical, MAX_VOTE_DIGITS, meanTrimmed, median, mode, type Strategy, union } from '../kit/agree'
import { type ByFieldConfig, type FieldSetting, type FieldStrategy, fieldSetting } from './config'

/** A field with all that is needed to agree on it. */
export interface FieldPlan {
  name: string
  take: FieldStrategy
  strategy: Strategy
  /** The type of the agreed value. */
  type: WireType
  /** Why the strategy does not fit the field’s type, or undefined if it does. */
  refusal: string | undefined
  /** A worker’s value in the form its strategy compares; undefined is an abstention. */
  read(record: Value): Value | undefined
  /** The agreed value in the form of its type. */
  write(agreed: Value): Value
}

const NUMERIC = new Set(['decimal', 'price', 'time'])
const isNumeric = (fieldStrategy: FieldStrategy): boolean => fieldStrategy === 'median' || fieldStrategy === 'mean-trimmed'

/** Plans the fields for an input type: those in the settings, or else every field of a record. */
export function planFields({ fields }: ByFieldConfig, input: WireType | undefined): FieldPlan[] {
  const record = input?.kind === 'record' ? input.fields : undefined
  const wanted = fields.length > 0 || !record ? fields : Object.entries(record).map(([name, type]) => defaultSettingFor(name, type))
  return wanted.map((setting) => (record ? fromRecord(setting, record) : fromJson(setting)))
}

function defaultSettingFor(name: string, type: WireType): FieldSetting {
  const take = NUMERIC.has(type.kind) ? 'median' : 'identical'
  return { ...fieldSetting.parse({ name: 'a' }), name, take }
}

function fromRecord(setting: FieldSetting, fields: Readonly<Record<string, WireType>>): FieldPlan {
  const { name, take } = setting
  const found = Object.hasOwn(fields, name) ? fields[name] : undefined
  const unwrapped = found?.kind === 'optional' ? found.of : found
  const fits = !unwrapped || (isNumeric(take) ? NUMERIC.has(unwrapped.kind) : take !== 'union' || unwrapped.kind === 'list')
  const type: WireType = !found || !unwrapped ? { kind: 'json' } : isNumeric(take) || take === 'union' ? unwrapped : found
  return {
    name,
    take,
    strategy: strategyOf(setting),
    type: take === 'mean-trimmed' && type.kind === 'decimal' && type.unit !== undefined ? { kind: 'decimal', unit: type.unit } : type,
    refusal: !found
      ? `The record has no field “${name}”.`
      : fits
        ? undefined
        : `“${name}” is ${unwrapped?.kind}, but ${take} needs ${isNumeric(take) ? 'numbers' : 'lists'}.`,
    read(value) {
      const fieldValue = fieldOf(value, name) ?? null
      if (fieldValue === null) return isNumeric(take) || take === 'union' ? undefined : null
      return unwrapped?.kind === 'time' && isNumeric(take) ? String(fieldValue) : fieldValue
    },
    write: (agreed) => (unwrapped?.kind === 'time' && isNumeric(take) ? roundToInteger(agreed) : agreed),
  }
}

function fromJson(setting: FieldSetting): FieldPlan {
  const { name, take, unit } = setting
  const as = setting.as === 'auto' ? (isNumeric(take) ? 'decimal' : 'json') : setting.as
  const item: WireType = as === 'decimal' ? (unit === '' ? { kind: 'decimal' } : { kind: 'decimal', unit }) : { kind: as }
  const isNumericTime = as === 'time' && isNumeric(take)
  return {
    name,
    take,
    strategy: strategyOf(setting),
    type: take === 'union' ? { kind: 'list', of: item } : item,
    refusal: isNumeric(take) && !NUMERIC.has(as) ? `“${name}” is read as ${as}, but ${take} needs numbers.` : undefined,
    read(value) {
      const fieldValue = fieldOf(value, name)
      if (take !== 'union') {
        const read = readAs(item, fieldValue)
        return isNumericTime && read !== undefined ? String(read) : read
      }
      if (!Array.isArray(fieldValue)) return undefined
      const items = fieldValue.map((one: Value) => readAs(item, one))
      return items.every((one) => one !== undefined) ? items : undefined
    },
    write: (agreed) => (isNumericTime ? roundToInteger(agreed) : agreed),
  }
}

/** Reads a JSON value as a wire type. Returns undefined if it is not of that type. In JSON, a missing value is null. */
function readAs(type: WireType, value: Value | undefined): Value | undefined {
  if (type.kind === 'json') return value ?? null
  if (type.kind !== 'decimal') return refuseValue(type, value) === undefined ? value : undefined
  if (typeof value !== 'string' && typeof value !== 'number' && !isLosslessNumber(value)) return undefined
  return decimalIn(value)
}

function decimalIn(value: Json): string | undefined {
  try {
    const text = canonicalDecimal(decimalLiteral(value) ?? '')
    return text.replace(/[-.]/g, '').length <= MAX_VOTE_DIGITS ? text : undefined
  } catch (error) {
    if (error instanceof Fault) return undefined
    throw error
  }
}

function fieldOf(record: Value, name: string): Value | undefined {
  if (typeof record !== 'object' || record === null || Array.isArray(record) || isLosslessNumber(record)) return undefined
  return Object.getOwnPropertyDescriptor(record, name)?.value
}

/** Rounds an agreed time to an integer, since a mean can have a fraction. */
const roundToInteger = (agreed: Value): Value => Number(rescale(readDecimal(amountOf(agreed) ?? '0'), 0).coefficient)

function strategyOf({ take, within, orWithin }: FieldSetting): Strategy {
  const tolerance = { maxDispersion: within, maxDispersionAbs: orWithin }
  switch (take) {
    case 'median':
      return median({ ...tolerance, convention: 'lower' })
    case 'mean-trimmed':
      return meanTrimmed({ ...tolerance, trim: '20', digits: 18, rounding: 'half-even' })
    case 'identical':
      return identical
    case 'mode':
      return mode({ ignoreCase: false })
    case 'union':
      return union
  }
}
