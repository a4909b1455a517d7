import type { ReactNode } from 'react'
import type { GraphNode } from '@/engine/core'
import type { Json } from '../../edit/config'
import type { FormField } from '../schema-fields'

/** What every widget gets. `onChange` takes the new value, or one inside it at a path; undefined goes back to the default. */
export interface WidgetProps {
  field: FormField
  node: GraphNode
  /** The defaults of the brick’s settings, for a widget that depends on other settings. */
  defaults?: Readonly<Record<string, unknown>> | undefined
  value: Json | undefined
  error: string | undefined
  /** What may stay as it is. */
  warning?: string | undefined
  /** What stands below the field, such as clicks that mend it. */
  below?: ReactNode
  /** A button beside the label, such as “Make parameter”. */
  action?: ReactNode
  /** What the rows of a map may be called. */
  names?: readonly { value: string; note: string }[] | undefined
  onChange: (value: Json | undefined, path?: readonly (string | number)[]) => void
  /** Sets several of the brick’s settings in one undo step. */
  onChangeSettings?: ((settings: Readonly<Record<string, Json>>) => void) | undefined
}

/** The name of a field, as people read it. */
export const nameOf = ({ schema, name }: FormField): string => schema.title ?? name

/** The value to show: what is set, else the default. */
export const shownValue = ({ value, field }: Pick<WidgetProps, 'value' | 'field'>): unknown => value ?? field.schema.default

/** A value as the text of a field. */
export function textOf(value: unknown): string {
  if (value === undefined || value === null) return ''
  return typeof value === 'string' ? value : typeof value === 'object' ? JSON.stringify(value) : String(value)
}
