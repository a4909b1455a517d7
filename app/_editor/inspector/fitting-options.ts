import type { Brick } from '@/bricks/kit'
import type { GraphNode, NodeView } from '@/engine/core'
import { wiredTypesOf } from '../catalogue/wired-types'
import { defaultOf, type FormField } from './schema-fields'

/** Leaves out the options of a select that do not fit the brick’s inputs, except the present one. It stays a dropdown, however few remain. */
export function withFittingOptions(field: FormField, brick: Brick, node: GraphNode, inputs: NodeView['inputs'] | undefined): FormField {
  const fitting = brick.editor?.fittingOptions?.(wiredTypesOf(inputs))[field.name]
  if (!fitting) return field
  const present = node.config[field.name] ?? defaultOf(field)
  return { ...field, offered: field.schema.enum?.filter((option) => option === present || fitting.includes(option)) }
}
