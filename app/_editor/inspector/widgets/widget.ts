import type { ReactNode } from 'react'
import type { Graph, GraphNode } from '@/engine/core'
import type { Json } from '../../edit/config'
import type { FormField } from '../schema-fields'

/** The props of every widget. `onChange` takes the new value, or a nested value and its path. Undefined restores the default. */
export interface WidgetProps {
  field: FormField
  node: GraphNode
  /** The defaults of the brick’s settings, for a widget that depends on other settings. */
  defaults?: Readonly<Record<string, unknown>> | undefined
  value: Json | undefined
  error: string | undefined
  /** A problem that the user does not have to fix. */
  warning?: string | undefined
  /** What is still to do in the field. */
  step?: string | undefined
  /** Content below the field, such as fix buttons. */
  below?: ReactNode
  /** A button beside the label, such as “Make parameter”. */
  action?: ReactNode
  /** The valid keys of a map. */
  names?: readonly { value: string; note: string }[] | undefined
  onChange: (value: Json | undefined, path?: readonly (string | number)[]) => void
  /** Opens the step that confirms the brick’s source, or one in its list. It is absent outside the editor, and if the graph is read-only. */
  onConfirmSource?: ((listed?: { entry: number; refused?: true }) => void) | undefined
  /** Sets several of the brick’s settings in one undo step. `adapt` then fits the other bricks to them. */
  onChangeSettings?: ((settings: Readonly<Record<string, Json>>, adapt?: (graph: Graph) => Graph) => void) | undefined
}

/** Returns a field’s label. */
export const nameOf = ({ schema, name }: FormField): string => schema.title ?? name

/** The value to show: what is set, else the default. A setting that is `null` has not been entered yet, and is shown empty. */
export const shownValue = ({ value, field }: Pick<WidgetProps, 'value' | 'field'>): unknown =>
  value === undefined ? field.schema.default : value

/** A value as the text of a field. */
export function textOf(value: unknown): string {
  if (value === undefined || value === null) return ''
  return typeof value === 'string' ? value : typeof value === 'object' ? JSON.stringify(value) : String(value)
}
