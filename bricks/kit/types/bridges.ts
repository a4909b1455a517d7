import { pathText } from '../fixes/json-paths'
import { formatType, type WireType } from './types'

/** An adapter brick that can be inserted into a wire whose two ends have incompatible types, with the config that converts the value. */
export interface Bridge {
  brick: string
  /** The brick’s title, for the message “put a … brick between”. */
  title: string
  config: Readonly<Record<string, string | number | boolean | Record<string, string>>>
  /** The title of its fix, such as “Select “price””. Set when the candidates give different values, so that the user has to choose one. */
  choice?: string
  /** The title of its fix, if “Insert Time” or the like would not say what the value then means. */
  fixTitle?: string
}

type BridgeFactory = (from: WireType, to: WireType) => Bridge[]

const bridge = (brick: string, title: string, config: Bridge['config'] = {}): Bridge[] => [{ brick, title, config }]
const convert = (config: Bridge['config']): Bridge[] => bridge('convert', 'Convert', config)
const round = (config: Bridge['config']): Bridge[] => bridge('round', 'Round', config)

const unitOf = (type: WireType): string => (type.kind === 'decimal' ? (type.unit ?? '') : '')
const unitConfig = (type: WireType): { unit?: string } => (unitOf(type) === '' ? {} : { unit: unitOf(type) })
const scaleOf = (type: WireType): { scale?: number } => (type.kind === 'decimal' && type.scale !== undefined ? { scale: type.scale } : {})
const encode = (config: Bridge['config']): Bridge[] => bridge('encode', 'Encode', config)
const decode = (config: Bridge['config']): Bridge[] => bridge('decode', 'Decode', config)
const time = (config: Bridge['config']): Bridge[] => bridge('time', 'Time', config)
/** The time unit of a decimal that represents a time: its own unit if that is `ms`, `us` or `ns`, and otherwise seconds. */
const timeUnitOf = (type: WireType): string => (['ms', 'us', 'ns'].includes(unitOf(type)) ? unitOf(type) : 's')
const TIME_UNIT_NAMES: Readonly<Record<string, string>> = { s: 'seconds', ms: 'milliseconds', us: 'microseconds', ns: 'nanoseconds' }
const readAsUnixTime: BridgeFactory = (from) => {
  const unit = timeUnitOf(from)
  // An amount in USD or a number of hours is no Unix time.
  if (unitOf(from) !== '' && unitOf(from) !== unit) return []
  return [{ brick: 'time', title: 'Time', config: { mode: 'parse', from: unit }, fixTitle: `Read it as Unix ${TIME_UNIT_NAMES[unit]}` }]
}
const writeAsUnixTime: BridgeFactory = (_, to) => {
  const unit = timeUnitOf(to)
  return [{ brick: 'time', title: 'Time', config: { mode: 'format', as: unit }, fixTitle: `Write it as Unix ${TIME_UNIT_NAMES[unit]}` }]
}
const isAccount = (type: WireType): boolean => type.kind === 'address' && type.chain === 'substrate'
const toText: BridgeFactory = (from) =>
  bridge('text-template', 'Text template', { template: '{{value}}', inputs: { value: formatType(from) } })
const sizeOf = (type: WireType): { size?: number } => (type.kind === 'bytes' && type.size !== undefined ? { size: type.size } : {})

/** The settings with which JSON select outputs this type. */
const readAs = (type: WireType) => ({ as: isAccount(type) ? 'account' : type.kind, ...unitConfig(type), ...scaleOf(type), ...sizeOf(type) })
const select: BridgeFactory = (_, to) => bridge('json-select', 'JSON select', { path: '$', ...readAs(to) })

const selectItems: BridgeFactory = (_, to) =>
  to.kind === 'list' && ['address', 'bytes'].includes(to.of.kind)
    ? bridge('json-select', 'JSON select', { path: '$[*]', take: 'all', ifNone: 'empty', ...readAs(to.of) })
    : []

/** Text for bytes is almost always hex. Its characters as UTF-8 are other bytes, so the user has to choose them. */
const textToBytes: BridgeFactory = (_, to) => {
  const asHex = { brick: 'decode', title: 'Decode', config: { format: 'hex', ...sizeOf(to) } }
  if (sizeOf(to).size !== undefined) return [{ ...asHex, fixTitle: 'Read the text as hex' }]
  return [
    { ...asHex, choice: 'Read the text as hex' },
    { brick: 'encode', title: 'Encode', config: { format: 'utf8' }, choice: 'Use the text’s characters as UTF-8 bytes' },
  ]
}

/** Offers one JSON select bridge per field of a record. Fields of the wrong type are eliminated later, when each bridge is tried. */
const fieldsOf = (from: WireType): Bridge[] =>
  from.kind === 'record'
    ? Object.keys(from.fields).flatMap((part) =>
        bridge('json-select', 'JSON select', { path: pathText([part]), as: 'same' }).map((one) => ({ ...one, choice: `Select “${part}”` })),
      )
    : []

/** Offers one List bridge for each common way to reduce a list of numbers to one. */
const aggregate: BridgeFactory = (from) =>
  from.kind === 'list' && ['decimal', 'price', 'json'].includes(from.of.kind)
    ? ['sum', 'mean', 'min', 'max'].map((operation) => ({
        brick: 'list',
        title: 'List',
        config: { operation },
        choice: `Insert List: ${operation}`,
      }))
    : []

/** Bridges between two type kinds, keyed by `from>to`. */
const BY_KIND: Readonly<Record<string, BridgeFactory>> = {
  'json>decimal': select,
  'json>text': select,
  'json>bool': select,
  'json>time': select,
  'json>address': select,
  'json>bytes': select,
  'json>list': selectItems,
  'record>json': select,
  'list>decimal': aggregate,
  'text>decimal': (_, to) => bridge('parse-number', 'Parse number', unitConfig(to)),
  'decimal>text': toText,
  'price>text': toText,
  'bool>text': toText,
  'text>json': () => decode({ format: 'json' }),
  'text>bytes': textToBytes,
  'text>address': (_, to) => decode({ format: isAccount(to) ? 'ss58' : 'address' }),
  'bytes>text': () => encode({ format: 'hex' }),
  'address>text': () => encode({ format: 'hex' }),
  'text>time': () => time({ mode: 'parse', from: 'iso' }),
  'decimal>time': readAsUnixTime,
  'time>text': () => time({ mode: 'format', as: 'iso' }),
  'time>decimal': writeAsUnixTime,
  'price>decimal': () => convert({ to: 'amount' }),
  'decimal>price': (_, to) =>
    to.kind === 'price' && to.base !== undefined ? convert({ to: 'price', pair: `${to.base}/${to.quote}` }) : [],
}

/** Returns candidate bridges for two types that differ in `what`, best first. A candidate is not guaranteed to fit in every case. */
export function bridgesBetween(what: 'kind' | 'unit' | 'scale' | 'pair', from: WireType, to: WireType): Bridge[] {
  switch (what) {
    case 'kind':
      return BY_KIND[`${from.kind}>${to.kind}`]?.(from, to) ?? fieldsOf(from)
    case 'unit':
      return unitOf(from) === ''
        ? convert({ to: 'unit', unit: unitOf(to), ...digitsOf(to) })
        : convert({ to: 'rate', unit: unitOf(to), ...digitsOf(to) })
    case 'scale':
      return [...convert({ to: 'scale', ...digitsOf(to) }), ...round({ digits: scaleOf(to).scale ?? 0 })]
    case 'pair':
      return bridgePair(from, to)
  }
}

const digitsOf = (type: WireType): { decimals?: number } => {
  const { scale } = scaleOf(type)
  return scale === undefined ? {} : { decimals: scale }
}

function bridgePair(from: WireType, to: WireType): Bridge[] {
  if (from.kind !== 'price' || to.kind !== 'price' || to.quote === undefined) return []
  if (from.base === to.quote && from.quote === to.base) return convert({ to: 'inverse' })
  return convert({ to: 'rate', unit: to.quote })
}

/**
 * Chooses the agree brick for a type: Median for decimals and prices, By field for records, and Identical for the rest and for a value that
 * `isExact`, such as an id. Returns undefined for a signal, which carries no value.
 */
export function agreementFor({ kind }: WireType, { isExact = false } = {}): Bridge | undefined {
  if (kind === 'signal') return undefined
  if (!isExact && (kind === 'decimal' || kind === 'price')) return bridge('median', 'Median')[0]
  if (!isExact && kind === 'record') return bridge('by-field', 'By field')[0]
  return bridge('identical', 'Identical')[0]
}
