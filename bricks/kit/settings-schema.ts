import * as z from 'zod'
import type { Brick } from './brick'

/**
 * Returns the JSON Schema of a brick’s settings, as a graph holds them. A default that is only an example moves to `examples`, and
 * its setting becomes required.
 */
export function settingsSchema(brick: Brick): z.core.JSONSchema.JSONSchema {
  const schema: z.core.JSONSchema.JSONSchema = z.toJSONSchema(brick.config, { io: 'input', unrepresentable: 'any' })
  for (const [name, field] of Object.entries(schema.properties ?? {})) {
    if (typeof field !== 'object' || !field.exampleDefault) continue
    field.examples = [field.default]
    delete field.default
    if (!brick.settingConditions?.[name]) schema.required = [...(schema.required ?? []), name]
  }
  return schema
}
