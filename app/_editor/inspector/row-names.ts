import type { Brick } from '@/bricks/kit'
import { type NamedAbiParameter, readEvent, readFunction } from '@/bricks/kit/abi/signature'
import type { GraphNode } from '@/engine/core'
import { PLACE_PORTS } from '../show/place-ports'
import { formFields } from './schema-fields'
import { shownValue, textOf, type WidgetProps } from './widgets/widget'

/** Maps of a chain’s trigger whose rows are named after the parts of a signature in another setting. */
const NAMED_AFTER: Readonly<Record<string, { setting: string; partsOf(signature: string): readonly NamedAbiParameter[] }>> = {
  where: { setting: 'event', partsOf: (signature) => leavesOf(readEvent(signature, PLACE_PORTS).inputs) },
  decimalsOf: {
    setting: 'event',
    partsOf: (signature) => readEvent(signature, PLACE_PORTS).inputs.filter(({ type }) => /^u?int/.test(type)),
  },
  args: { setting: 'function', partsOf: (signature) => readFunction(signature).inputs },
}

/** What the rows of a map may be called; undefined where any name goes. */
export function rowNames(brick: Brick, config: GraphNode['config'], map: string): WidgetProps['names'] {
  const after = brick.trigger?.watch && NAMED_AFTER[map]
  const field = formFields(brick).find(({ name }) => name === after?.setting)
  if (!after || !field) return undefined
  try {
    return after.partsOf(textOf(shownValue({ field, value: config[field.name] }))).map(({ name, type }) => ({ value: name, note: type }))
  } catch {
    // The signature’s own field says what is wrong with it.
    return []
  }
}

/** Fields that hold one value, those of a tuple by their path. */
const leavesOf = (fields: readonly NamedAbiParameter[]): NamedAbiParameter[] =>
  fields.flatMap((field) => {
    if (field.indexed) return [field]
    if (field.type.endsWith(']')) return []
    return field.components ? leavesOf(field.components).map((part) => ({ ...part, name: `${field.name}.${part.name}` })) : [field]
  })
