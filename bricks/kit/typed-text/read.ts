import { type Shape, wireNameOf } from '../codec/shape'
import { type Json, readNumber } from '../json/json'
import { withOrder } from '../json/key-order'
import { readJsonText } from '../json-text'
import type { WireType } from '../types/types'
import type { Value } from '../types/values'
import { quote, type Refusal, refuse } from './refusal'
import { type Reading, readAddressText, readBoolText, readBytes32Text, readBytesText, readNumberText, readTimeText } from './scalars'
import { type Element, elementOfJson, type Leaf, parseElement, parseLeaf, trimBlank } from './syntax'

/** The type that a receiver declares: a wire type, or the type of a contract’s parameter, which also orders the fields of a tuple. */
export type DeclaredType = WireType | Shape

export interface ReadOptions {
  /** Names the value in messages, such as `weights` in “at weights[1]”. */
  name?: string
  /** Set if the type is a contract’s. A `bytes32` then also takes a short text. */
  isAbi?: boolean
  /** The time of a price, in Unix ms. */
  nowMs?: number
}

interface Rules extends ReadOptions {
  /** Set for JSON from a wire, whose objects may have more fields than the tuple needs. */
  isWired?: boolean
}

/**
 * Reads a text that a person has typed or pasted, as a value of the receiver’s type. The type alone decides what the text means, and no
 * other type is tried. docs/reference/values.md lists the notations.
 *
 * Bricks read signed settings with it, so another value for a text that it accepts needs a migration of each such brick.
 * @throws {Fault} `bad_value`, `address_checksum`, `time_unit`, `not_json`. The message names the element.
 *
 * @example
 * readTypedText(parseType('list<decimal>'), '[5000, "3000", 0x7d0]') // => ['5000', '3000', '2000']
 */
export function readTypedText(type: DeclaredType, text: string, options: ReadOptions = {}): Value {
  const path = options.name ?? ''
  switch (type.kind) {
    case 'text':
      return text
    case 'json':
      return readJsonText(text)
    case 'optional':
    case 'option': {
      const isAbsent = trimBlank(text) === '' || (type.of.kind !== 'text' && trimBlank(text) === 'null')
      return isAbsent ? null : readTypedText(type.of, text, options)
    }
    case 'list':
    case 'record':
      return readElement(type, parseElement(text, path), path, options)
    default:
      return readLeaf(type, parseLeaf(text), path, options)
  }
}

/**
 * Reads JSON from a wire as a value of the receiver’s type, by the rules for typed text.
 * @throws {Fault} as {@link readTypedText} does.
 */
export const readJsonAs = (type: DeclaredType, json: Json, options: ReadOptions = {}): Value =>
  readElement(type, elementOfJson(json), options.name ?? '', { ...options, isWired: true })

/** Whether an element is the bare word `null`, which stands for an absent value. */
export const isNull = (element: Element): boolean => element.kind === 'leaf' && !element.isQuoted && element.text === 'null'

function describe(element: Element): string {
  if (element.kind === 'leaf') return element.text === '' ? 'The empty text' : quote(element.text)
  return element.kind === 'sequence' ? 'The list' : 'The object'
}

/** Reads one element of a parsed text. It serves receivers whose types have no {@link DeclaredType}, such as SCALE enums. */
export function readElement(type: DeclaredType, element: Element, path: string, rules: Rules = {}): Value {
  const fail = (refusal: Refusal) => refuse(describe(element), path, refusal)
  switch (type.kind) {
    case 'json':
      return jsonOf(element, path)
    case 'optional':
    case 'option':
      return isNull(element) ? null : readElement(type.of, element, path, rules)
    case 'list': {
      if (element.kind !== 'sequence') throw fail({ why: 'is not a list', remedy: 'Put the items in square brackets, as in [a, b].' })
      const length = 'length' in type ? type.length : undefined
      if (length !== undefined && element.items.length !== length)
        throw fail({ why: `needs ${count(length, 'item')}, but has ${element.items.length}`, remedy: 'Add or remove items.' })
      return element.items.map((item, index) => readElement(type.of, item, `${path}[${index}]`, rules))
    }
    case 'record':
      return readRecord(type, element, path, rules)
    default:
      if (element.kind !== 'leaf') throw fail({ why: 'must be a single value', remedy: 'Remove its brackets.' })
      refuseAmbiguousItem(type, element, path, rules)
      return readLeaf(type, element, path, rules)
  }
}

/** Refuses an item without quotes that is probably not what it seems to be. */
function refuseAmbiguousItem({ kind }: DeclaredType, leaf: Leaf, path: string, { isWired }: Rules): void {
  if (leaf.isQuoted) return
  if (isNull(leaf)) throw refuse('The value', path, { why: 'is null', remedy: 'Give it a value. The text “null” needs quotes.' })
  // [1,000, 2,000] would otherwise be four numbers.
  const isDigitGroup = !isWired && (kind === 'decimal' || kind === 'integer') && /^0\d/.test(leaf.text)
  if (isDigitGroup)
    throw refuse(quote(leaf.text), path, {
      why: 'starts with a zero, as if a comma had split a number',
      remedy: 'Write numbers without thousands separators and leading zeros.',
    })
}

const count = (number: number, noun: string): string => `${number} ${noun}${number === 1 ? '' : 's'}`

function readRecord(type: Extract<DeclaredType, { kind: 'record' }>, element: Element, path: string, rules: Rules): Value {
  const tuple = isTuple(type) ? type : undefined
  const fields: [string, DeclaredType][] = isTuple(type) ? type.fields.map(({ name, shape }) => [name, shape]) : Object.entries(type.fields)
  const names = fields.map(([name]) => name)
  const byName = `{${names.map((name) => `"${name}": …`).join(', ')}}`
  const fail = (why: string) =>
    refuse(describe(element), path, { why, remedy: `Write it as ${tuple ? `[${names.join(', ')}] or ` : ''}${byName}.` })
  const pathOf = (name: string) => (path === '' ? name : `${path}.${name}`)

  if (element.kind === 'leaf') throw fail(tuple ? 'is not a tuple' : 'is not a record')
  if (element.kind === 'sequence' && !tuple) throw fail('has no field names, and the fields of a record have no order')
  if (element.kind === 'sequence' && element.items.length !== names.length)
    throw fail(`needs ${count(names.length, 'value')}, but has ${element.items.length}`)
  const given =
    element.kind === 'fields' ? byWireName(element.fields, names) : new Map(element.items.map((item, index) => [names[index] ?? '', item]))

  const others = [...given].filter(([name]) => !names.includes(name))
  if (tuple && others[0] && !rules.isWired) throw fail(`has the unknown field ${quote(others[0][0])}`)
  const declared = fields.flatMap(([name, of]): [string, Value][] => {
    const field = given.get(name)
    if (field) return [[name, readElement(of, field, pathOf(name), rules)]]
    if (of.kind === 'optional' || of.kind === 'option') return []
    throw fail(`has no field “${name}”`)
  })
  // A record type lists only the fields that its receiver needs, so any others stay as JSON.
  const extra = tuple ? [] : others.map(([name, field]): [string, Value] => [name, jsonOf(field, pathOf(name))])
  return Object.fromEntries([...declared, ...extra])
}

/** A contract’s field `_to` is named `to` on wires, and may be given by either name. */
function byWireName(fields: ReadonlyMap<string, Element>, names: readonly string[]): Map<string, Element> {
  return new Map(
    [...fields].map(([name, field]) => {
      const wireName = wireNameOf(name)
      return [names.includes(wireName) && !fields.has(wireName) ? wireName : name, field]
    }),
  )
}

const isTuple = (type: Extract<DeclaredType, { kind: 'record' }>): type is Extract<Shape, { kind: 'record' }> => Array.isArray(type.fields)

function jsonOf(element: Element, path: string): Json {
  if (element.kind === 'sequence') return element.items.map((item, index) => jsonOf(item, `${path}[${index}]`))
  if (element.kind === 'fields') {
    const fields = [...element.fields].map(([name, field]) => [name, jsonOf(field, `${path}.${name}`)] as const)
    return withOrder(Object.fromEntries(fields), [...element.fields.keys()])
  }
  const { text, isQuoted } = element
  if (isQuoted) return text
  if (text === 'null') return null
  if (text === 'true' || text === 'false') return text === 'true'
  if (/^-?(?:0|[1-9]\d*)(?:\.\d+)?(?:e[-+]?\d+)?$/i.test(text)) return readNumber(text)
  throw refuse(quote(text), path, { why: 'is not JSON', remedy: 'Put a text in double quotes.' })
}

type LeafType = Exclude<DeclaredType, { kind: 'list' | 'record' | 'optional' | 'option' }>

function readLeaf(type: LeafType, leaf: Leaf, path: string, options: ReadOptions): Value {
  if (type.kind === 'text') return leaf.text
  const reading = readNotation(type, leaf, options)
  if ('value' in reading) return reading.value
  throw refuse(describe(leaf), path, reading)
}

function readNotation(type: LeafType, leaf: Leaf, { isAbi, nowMs = 0 }: ReadOptions): Reading<Value> {
  const text = trimBlank(leaf.text)
  switch (type.kind) {
    // The brick checks an integer’s range, because its decimals scale the number first.
    case 'integer':
    case 'decimal':
      return readNumberText(text)
    case 'price': {
      const { base, quote: currency } = type
      if (base === undefined || currency === undefined) return { why: 'has no pair', remedy: 'Use a type such as price(ETH/USD).' }
      const amount = readNumberText(text)
      return 'value' in amount ? { value: { amount: amount.value, base, quote: currency, timeMs: nowMs, sources: ['setting'] } } : amount
    }
    case 'bool':
      return readBoolText(text)
    case 'time':
      return readTimeText(text)
    case 'bytes':
      return isAbi && type.size === 32 ? readBytes32Text(leaf) : readBytesText(text, type.size)
    case 'address':
      return readAddressText(text, type.chain)
    default:
      return { why: 'cannot be typed into this input', remedy: 'Connect a wire instead.' }
  }
}
