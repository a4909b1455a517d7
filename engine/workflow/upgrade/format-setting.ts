import * as z from 'zod'
import { formatDuration } from '../../../bricks/kit'
import type { BundleStep } from '../bundle/bundle'
import { type Catalogue, findBrick } from '../compile/resolve'
import type { GraphNode } from '../graph/graph'
import type { Json } from '../graph/settings-path'

const fieldSchema = z.object({ title: z.string(), widget: z.string(), unit: z.string() }).partial()
const fieldsSchema = z.object({ properties: z.record(z.string(), fieldSchema) })

/** Adds a setting’s unit to its value. */
export function withUnit(value: Json | undefined, { widget, unit }: z.output<typeof fieldSchema> = {}) {
  if (widget === 'duration' && typeof value === 'number') return formatDuration(value)
  return unit && value !== '' && (typeof value === 'string' || typeof value === 'number') ? `${value}\u00a0${unit}` : value
}

const MAX_VALUE_CHARS = 60

/** Returns a setting’s label, and its value in words. The value is undefined if it is too long for a sentence. */
export function formatSetting(step: BundleStep, key: string, catalogue: Catalogue): { label: string; value: string | undefined } {
  const field = settingFields(step, catalogue)[key]
  const value = withUnit(step.config[key], field) ?? ''
  const text = typeof value === 'boolean' ? (value ? 'on' : 'off') : typeof value === 'object' ? undefined : String(value) || 'none'
  return { label: field?.title ?? key, value: text !== undefined && text.length <= MAX_VALUE_CHARS ? text : undefined }
}

/** Returns the title, widget and unit of each of a brick’s settings. */
export function settingFields(node: Pick<GraphNode, 'brick' | 'version'>, catalogue: Catalogue) {
  const brick = findBrick(catalogue, node.brick, node.version)
  const schema = brick && z.toJSONSchema(brick.config, { io: 'input', unrepresentable: 'any', reused: 'inline' })
  return fieldsSchema.safeParse(schema).data?.properties ?? {}
}
