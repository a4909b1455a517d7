import * as z from 'zod'
import { formatSetting } from '@/app/_format/format-setting'

const property = z.looseObject({
  title: z.string().optional(),
  description: z.string().optional(),
  unit: z.string().optional(),
  default: z.json().optional(),
  exampleDefault: z.string().optional(),
  enum: z.array(z.json()).optional(),
  minimum: z.number().optional(),
  maximum: z.number().optional(),
})
const objectSchema = z.looseObject({ properties: z.record(z.string(), property).default({}), required: z.array(z.string()).default([]) })

/** One setting of a brick, formatted for display. */
export interface Setting {
  name: string
  title: string
  description: string
  /** The default value, or undefined if the setting is required. */
  preset: string | undefined
  choices: string[]
  /** Such as `0–36`, if the setting has both bounds. */
  range: string | undefined
}

/** The settings of a brick from its config's JSON Schema. */
export function readSettings(config: unknown): Setting[] {
  const parsed = objectSchema.safeParse(config)
  if (!parsed.success) return []
  return Object.entries(parsed.data.properties).map(
    ([name, { title, description, unit, default: preset, exampleDefault, enum: choices, minimum, maximum }]) => ({
      name,
      title: title ?? name,
      description: description ?? '',
      preset:
        preset === undefined
          ? exampleDefault || parsed.data.required.includes(name)
            ? undefined
            : '–'
          : `${show(preset, [name])}${unit === undefined ? '' : `\u00a0${unit}`}`,
      choices: (choices ?? []).map((choice) => show(choice)),
      // An unbounded integer has the safe-integer limits in its JSON Schema. Those are not shown.
      range: minimum !== undefined && maximum !== undefined && maximum < Number.MAX_SAFE_INTEGER ? `${minimum}–${maximum}` : undefined,
    }),
  )
}

function show(value: unknown, path: readonly string[] = []): string {
  if (value === '' || value === null || (typeof value === 'object' && Object.keys(value).length === 0)) return '–'
  // The table is also the reference for workflow files, which write a switch as `true` and a duration in milliseconds.
  if (typeof value === 'boolean') return String(value)
  const text = formatSetting(value, { path })
  return typeof value === 'number' && text !== String(value) ? `${value} (${text})` : text
}
