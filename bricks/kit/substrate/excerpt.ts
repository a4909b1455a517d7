import { Fault } from '../fault'
import { type EntryKind, type EntryRef, type Excerpt, entryName, excerptSchema, MAX_EXCERPT_BYTES } from './excerpt-schema'
import { TypeCollector } from './excerpt-types'
import type { Metadata } from './metadata'

export { type EntryRef, type Excerpt, excerptSchema } from './excerpt-schema'

type Pallet = Metadata['decoded']['pallets'][number]

const KIND_NAMES: Record<EntryKind, string> = {
  storage: 'storage entry',
  constant: 'constant',
  api: 'runtime API',
  event: 'event',
  call: 'call',
}

/** Lists every storage entry, constant, event, call and runtime API method of a runtime, with its documentation. */
export function listEntries(metadata: Metadata): (EntryRef & { docs: string })[] {
  const list = (kind: EntryKind, pallet: string, items: readonly { name: string; docs: string[] }[]) =>
    items.map(({ name, docs }) => ({ kind, pallet, name, docs: docs.map((line) => line.trim()).join('\n') }))
  return [
    ...metadata.decoded.pallets.flatMap((pallet) => [
      ...list('storage', pallet.name, pallet.storage?.items ?? []),
      ...list('constant', pallet.name, pallet.constants),
      ...list('event', pallet.name, variantsOf(metadata, pallet.events)),
      ...list('call', pallet.name, variantsOf(metadata, pallet.calls)),
    ]),
    ...metadata.decoded.apis.flatMap(({ name, methods }) => list('api', name, methods)),
  ]
}

/**
 * Extracts the hashers and types that one entry needs from a runtime’s metadata. Set `joinsWords` for an excerpt that settings will store:
 * a U256 is then one number. See `withBigIntegersOf`.
 * @throws {Fault} `entry_missing` if the runtime has no such entry, `entry_unsupported` if bricks cannot use it.
 *
 * @example
 * excerptOf(metadata, { kind: 'storage', pallet: 'Timestamp', name: 'Now' }).types // => [{ is: 'uint', bits: 64 }]
 */
export function excerptOf(metadata: Metadata, ref: EntryRef, { joinsWords = false } = {}): Excerpt {
  const refuse = (reason: string): never => {
    throw new Fault('entry_unsupported', `The ${KIND_NAMES[ref.kind]} ${entryName(ref)} cannot be used: ${reason}.`, {
      remedy: 'Choose another entry.',
    })
  }
  const collector = new TypeCollector(metadata, refuse, joinsWords)
  const details = detailsOf(metadata, ref, collector, refuse)
  if (!details)
    throw new Fault('entry_missing', `The chain’s runtime has no ${KIND_NAMES[ref.kind]} ${entryName(ref)}.`, {
      remedy: 'Check the chain, and choose the entry again.',
    })
  const excerpt = { kind: ref.kind, pallet: ref.pallet, name: ref.name, ...details, types: collector.finish() }
  if (JSON.stringify(excerpt).length > MAX_EXCERPT_BYTES) refuse('its types are too large')
  return excerptSchema.safeParse(excerpt).data ?? refuse('its metadata is malformed')
}

function detailsOf(metadata: Metadata, ref: EntryRef, collector: TypeCollector, refuse: (reason: string) => never): object | undefined {
  const isNamed = ({ name }: { name: string }) => name === ref.name
  if (ref.kind === 'api') {
    const method = metadata.decoded.apis.find(({ name }) => name === ref.pallet)?.methods.find(isNamed)
    return method && { fields: collector.addFields(method.inputs), value: collector.add(method.output) }
  }
  const pallet = metadata.decoded.pallets.find(({ name }) => name === ref.pallet)
  if (!pallet) return undefined
  if (ref.kind === 'constant') {
    const constant = pallet.constants.find(isNamed)
    return constant && { value: collector.add(constant.type) }
  }
  if (ref.kind !== 'storage') {
    const variant = variantsOf(metadata, ref.kind === 'event' ? pallet.events : pallet.calls).find(isNamed)
    return variant && { index: [pallet.index, variant.index], fields: collector.addFields(variant.fields) }
  }
  const item = pallet.storage?.items.find(isNamed)
  if (!item) return undefined
  const stored = { prefix: pallet.storage?.prefix, fallback: item.modifier === 0 ? null : item.fallback }
  if (item.type.tag === 'plain') return { ...stored, keys: [], value: collector.add(item.type.value) }
  const { hashers, key, value } = item.type.value
  const def = metadata.decoded.lookup[key]?.def
  const keys = hashers.length > 1 && def?.tag === 'tuple' ? def.value : [key]
  if (keys.length !== hashers.length) refuse('its keys do not match its hashers')
  return { ...stored, keys: keys.map((id, index) => [hashers[index]?.tag, collector.add(id)]), value: collector.add(value) }
}

function variantsOf(metadata: Metadata, ref: Pallet['calls']) {
  const def = ref && metadata.decoded.lookup[ref.type]?.def
  return def?.tag === 'variant' ? def.value.filter(({ name }) => name !== '__Ignore') : []
}
