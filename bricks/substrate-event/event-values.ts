import type { Json, PortValues, SightedEvent, Value, WireType } from '../kit'
import { encodeSs58 } from '../kit/chains/ss58'
import { withBigIntegersOf } from '../kit/substrate/big-integers'
import { excerptSchema } from '../kit/substrate/excerpt-schema'
import { checkCompatible, claimName, decodeResults, type Field, resultsOf } from '../kit/substrate/fields'
import { BLOCK_PORTS } from '../kit/watch/block'
import { type EventExcerpt, eventNames, eventOf, type SubstrateEventConfig } from './config'

/** The outputs that every event has. */
export const LOCATION_PORTS = { event: 'text', eventIndex: 'decimal', ...BLOCK_PORTS }

/** Lists the event’s fields with their output ports. A field that is named like another port gets an underscore. */
export function fieldPorts({ entry, amounts }: SubstrateEventConfig): (Field & { port: string })[] {
  const taken = new Set(['run', ...Object.keys(LOCATION_PORTS)])
  return (entry ? resultsOf(entry, amounts) : []).map((field) => ({ ...field, port: claimName(field.name, taken) }))
}

/** Parses a runtime’s excerpt of a watched event, and checks that it has every field of the chosen one. @throws {Fault} `runtime_changed`. */
export function compatibleExcerpt(chosen: EventExcerpt, name: string, excerpt: Json) {
  const served = excerptSchema.safeParse(excerpt).data
  const current = served ? withBigIntegersOf(chosen, served) : null
  checkCompatible({ ...chosen, name }, current)
  return current
}

/** Decodes an event by field name, with the types of the runtime that emitted it. @throws {Fault} `runtime_changed`, `value_undecodable`. */
export const decodeEvent = (config: SubstrateEventConfig, { name, data, excerpt }: SightedEvent): PortValues =>
  decodeResults(compatibleExcerpt(eventOf(config), name, excerpt), data, config.amounts)

/** Returns an event’s fields by output port. An absent option has no value. @throws {Fault} as `decodeEvent`. */
export function portValues(config: SubstrateEventConfig, event: SightedEvent): PortValues {
  const values = decodeEvent(config, event)
  return Object.fromEntries(
    fieldPorts(config).flatMap(({ name, port }) => {
      const value = values[name] ?? null
      return value === null ? [] : [[port, value]]
    }),
  )
}

/** Returns an event’s fields for people: accounts as SS58 addresses, and amounts with their unit. @throws {Fault} as `decodeEvent`. */
export function displayValues(config: SubstrateEventConfig, event: SightedEvent, ss58Prefix: number | undefined): PortValues {
  const display = (wire: WireType, value: Value): Value => {
    if (wire.kind === 'optional') return display(wire.of, value)
    if (wire.kind === 'list' && Array.isArray(value)) return value.map((item) => display(wire.of, item))
    if (typeof value !== 'string') return value
    if (wire.kind === 'address' && wire.chain === 'substrate') return encodeSs58(value, ss58Prefix)
    return wire.kind === 'decimal' && wire.unit ? `${value} ${wire.unit}` : value
  }
  const values = decodeEvent(config, event)
  return {
    ...(eventNames(config).length > 1 ? { event: event.name } : {}),
    ...Object.fromEntries(fieldPorts(config).map(({ name, port, wire }) => [port, display(wire, values[name] ?? null)])),
  }
}
