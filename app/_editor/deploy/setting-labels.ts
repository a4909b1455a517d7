import * as z from 'zod'
import { formatDuration } from '@/bricks/kit'
import { type BundleStep, type Catalogue, findBrick, type GraphNode } from '@/engine/core'
import type { Change } from '../versions/diff/diff-words'

const fieldSchema = z.object({ title: z.string(), widget: z.string(), unit: z.string() }).partial()
const fieldsSchema = z.object({ properties: z.record(z.string(), fieldSchema) })

/** Gives a brick’s changed settings the labels and units that the inspector shows. */
export function labelSettings(
  settings: Change['settings'],
  node: Pick<GraphNode, 'brick' | 'version'>,
  catalogue: Catalogue,
): Change['settings'] {
  const fields = settingFields(node, catalogue)
  return settings.map(({ path: [key = '', ...rest], before, after }) => ({
    path: [fields[key]?.title ?? key, ...rest],
    before: withUnit(before, fields[key]),
    after: withUnit(after, fields[key]),
  }))
}

function withUnit(value: Change['settings'][number]['before'], { widget, unit }: z.output<typeof fieldSchema> = {}) {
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

function settingFields(node: Pick<GraphNode, 'brick' | 'version'>, catalogue: Catalogue) {
  const brick = findBrick(catalogue, node.brick, node.version)
  const schema = brick && z.toJSONSchema(brick.config, { io: 'input', unrepresentable: 'any', reused: 'inline' })
  return fieldsSchema.safeParse(schema).data?.properties ?? {}
}
