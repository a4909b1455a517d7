import { bytesToHex, concatBytes } from '@noble/hashes/utils.js'
import { Fault, type Json, type SightedEvent } from '../kit'
import { membersOf, type ScaleType, typeAt } from '../kit/substrate/excerpt-schema'
import { encodeField, type Field, resultsOf } from '../kit/substrate/fields'
import { eventOf, type SubstrateEventConfig } from './config'
import { badFilter, type Condition, conditionsOf, normalise } from './filter'

/** Bounds on a generated value, since types may be recursive or very large. */
const LIMITS = { depth: 24, parts: 2_000 }

/** Generates an event that passes the filter. @throws {Fault} `bad_event_filter`, also if no value passes. */
export function sampleEvent(config: SubstrateEventConfig): SightedEvent {
  const entry = eventOf(config)
  const conditions = conditionsOf(config)
  const encoded = resultsOf(entry, config.amounts).map((field, position) =>
    encodeField(entry, field, sampleField(config, field, position, conditions.get(field.name)), config.amounts),
  )
  const { pallet, name } = entry
  return { index: 0, extrinsicIndex: null, pallet, name, data: `0x${bytesToHex(concatBytes(...encoded))}`, excerpt: toJson(entry) }
}

/** Drops the `undefined` that an excerpt’s type allows for optional members. */
const toJson = (value: object): SightedEvent['excerpt'] => JSON.parse(JSON.stringify(value))

function sampleField(config: SubstrateEventConfig, field: Field, position: number, condition: Condition | undefined): Json {
  const { types } = eventOf(config)
  const seeds = [2 * position + 1, 0]
  const candidates = [
    ...(condition?.examples ?? []).map((value) => () => value),
    ...seeds.map((seed) => () => generate(types, field.typeId, seed)),
    ...field.variants.map((variant) => () => generate(types, field.typeId, 1, variant)),
  ]
  for (const candidate of candidates) {
    try {
      const value = normalise(config, field, candidate())
      if (condition?.holds(value) ?? true) return value
    } catch (error) {
      // The neighbour of a filter’s bound may be outside the field’s range, so the next candidate is tried.
      if (!(error instanceof Fault)) throw error
    }
  }
  if (condition) throw badFilter(field.name, 'matches no value')
  throw new Fault('entry_unsupported', `No sample can be generated for the field “${field.name}”.`, { remedy: 'Choose another event.' })
}

/** Generates a value of a type. The seed 0 gives zeros, and other seeds give different accounts. `variant` chooses the outermost enum’s. */
function generate(types: readonly ScaleType[], root: number, seed: number, variant?: string): Json {
  let parts = 0
  const bytes = (size: number) => `0x${((seed * 0x11) % 256).toString(16).padStart(2, '0').repeat(size)}`
  const make = (id: number, depth: number, wanted?: string): Json => {
    if (depth > LIMITS.depth || ++parts > LIMITS.parts) return null
    const type = typeAt(types, id)
    switch (type.is) {
      case 'void':
        return null
      case 'bool':
        return seed > 0
      case 'text':
        return seed > 0 ? 'sample' : ''
      case 'account':
        return bytes(32)
      case 'account20':
        return bytes(20)
      case 'bytes':
        return bytes(type.size ?? (seed > 0 ? 4 : 0))
      case 'uint':
      case 'int':
      case 'compact':
        return seed > 0 ? 1 : 0
      case 'option':
        return seed > 0 && depth === 0 ? make(type.of, depth + 1, wanted) : null
      case 'list':
        return Array.from({ length: Math.min(type.size ?? 0, LIMITS.parts) }, () => make(type.of, depth + 1))
      case 'enum': {
        const { variants } = type
        const [name, , data] = variants.find(([one]) => one === wanted) ?? variants.find(([, , of]) => of === null) ?? variants[0] ?? []
        if (name === undefined) return null
        return typeof data === 'number' ? { type: name, value: make(data, depth + 1) } : { type: name }
      }
      default:
        return Object.fromEntries((membersOf(type) ?? []).map(([member, child]) => [member, make(child, depth + 1)]))
    }
  }
  return make(root, 0, variant)
}
