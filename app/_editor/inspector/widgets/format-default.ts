import { formatSetting } from '@/app/_format/format-setting'
import { truncate } from '@/bricks/kit'
import type { FormField } from '../schema-fields'
import { choiceLabel } from './choice-label'

/** Formats a field’s default for display: `5 s`, `3 markets`, `on`, `nothing`. */
export function formatDefault({ schema, widget }: Pick<FormField, 'schema' | 'widget'>): string {
  const { default: value = '' } = schema
  if (value === '' || (typeof value === 'object' && Object.keys(value ?? {}).length === 0)) return 'nothing'
  const text = formatSetting(value, { schema: { ...schema, widget } })
  return truncate(schema.enum ? choiceLabel(text) : text, 60)
}
