import { bytesToHex, utf8ToBytes } from '@noble/hashes/utils.js'
import { readTypedText } from '../typed-text'
import { type DeclaredType, isNull, readElement } from '../typed-text/read'
import { type Element, parseElement, trimBlank } from '../typed-text/syntax'
import type { Value } from '../types/values'
import { MAX_NESTING } from './decode'
import { refuse } from './encode'
import { type Excerpt, membersOf, type ScaleType, typeAt } from './excerpt-schema'
import type { Field } from './fields'

type Enum = Extract<ScaleType, { is: 'enum' }>

const ACCOUNT = { kind: 'address', chain: 'substrate' } as const

/**
 * Reads a field’s text as typed text, by its SCALE type. An enum is its variant’s name or `{type, value}`, and `null` is an absent option.
 * Bytes that stand alone may also be a text in double quotes. Encoding then validates the value.
 * @throws {Fault} for a text that it cannot read.
 */
export function readArgument({ types }: Excerpt, field: Field, text: string): Value {
  const outer = typeAt(types, field.typeId)
  if (outer.is === 'option' && trimBlank(text) === 'null') return null
  const type = outer.is === 'option' ? typeAt(types, outer.of) : outer
  const characters = quotedTextOf(field, text)
  if (characters !== undefined) return `0x${bytesToHex(utf8ToBytes(characters))}`
  const single = singleTypeOf(type)
  if (single) return readTypedText(single, text, { name: field.name })
  return readPart(types, field.typeId, parseElement(text, field.name), field.name, 0)
}

/** Returns the text in double quotes that is given for bytes. Quoted hex of exactly a field’s fixed size is too long to be such a text. */
export function quotedTextOf({ wire }: Field, text: string): string | undefined {
  const type = wire.kind === 'optional' ? wire.of : wire
  const quoted = /^"(.*)"$/s.exec(trimBlank(text))?.[1]
  if (type.kind !== 'bytes' || quoted === undefined) return undefined
  const isHexOfSize = type.size !== undefined && /^0x/i.test(quoted) && quoted.length === 2 + 2 * type.size
  return isHexOfSize ? undefined : quoted
}

/** Returns the declared type of a SCALE type without parts, or undefined for any other. */
function singleTypeOf(type: ScaleType): DeclaredType | undefined {
  switch (type.is) {
    case 'bool':
    case 'text':
      return { kind: type.is }
    case 'account':
      return ACCOUNT
    case 'account20':
      return { kind: 'address', chain: 'evm' }
    case 'bytes':
      return type.size === undefined ? { kind: 'bytes' } : { kind: 'bytes', size: type.size }
    case 'uint':
    case 'int':
    case 'compact':
      return { kind: 'decimal' }
    default:
      return undefined
  }
}

function readPart(types: readonly ScaleType[], id: number, element: Element, path: string, depth: number): Value {
  if (depth > MAX_NESTING) refuse(path, 'is too deeply nested')
  const type = typeAt(types, id)
  const read = (child: number, part: Element, at: string) => readPart(types, child, part, at, depth + 1)
  const single = singleTypeOf(type)
  if (single) return readElement(single, element, path)
  switch (type.is) {
    case 'void':
      return null
    case 'option':
      return isNull(element) ? null : read(type.of, element, path)
    case 'list':
      if (element.kind !== 'sequence') return refuse(path, 'must be a list')
      return element.items.map((item, index) => read(type.of, item, `${path}[${index}]`))
    case 'enum':
      return readVariant(type, element, path, read)
    default:
      return readMembers(membersOf(type) ?? [], element, path, read)
  }
}

type ReadPart = (id: number, element: Element, path: string) => Value

/** Reads the members of a struct or a tuple, by position or by name. Encoding decides whether one that is left out is needed. */
function readMembers(members: readonly [string, number][], element: Element, path: string, read: ReadPart): Value {
  const names = members.map(([name]) => name)
  const refuseMembers = () => refuse(path, `must have the fields ${names.join(', ')}, by name or in this order`)
  if (element.kind === 'leaf' || (element.kind === 'sequence' && element.items.length > names.length)) return refuseMembers()
  const given = element.kind === 'fields' ? [...element.fields] : element.items.map((item, index) => [names[index], item] as const)
  return Object.fromEntries(
    given.map(([name, part]) => {
      const [, id] = members.find(([member]) => member === name) ?? refuseMembers()
      return [name, read(id, part, `${path}.${name}`)]
    }),
  )
}

/** Reads an enum as `{type, value}`. Encoding refuses an unknown variant, and lists those that exist. */
function readVariant({ variants, isAddress }: Enum, element: Element, path: string, read: ReadPart): Value {
  if (element.kind === 'leaf') return isAddress ? readElement(ACCOUNT, element, path) : { type: element.text }
  const isVariant = element.kind === 'fields' && [...element.fields.keys()].every((key) => key === 'type' || key === 'value')
  const name = isVariant ? element.fields.get('type') : undefined
  if (!isVariant || name?.kind !== 'leaf') return refuse(path, 'must be a variant’s name, or {"type": …, "value": …}')
  const content = element.fields.get('value')
  const [, , data] = variants.find(([variant]) => variant === name.text) ?? []
  if (content === undefined || data === undefined || isNull(content)) return { type: name.text }
  if (data === null) return refuse(`${path}.${name.text}`, 'takes no value')
  return { type: name.text, value: read(data, content, `${path}.${name.text}`) }
}
