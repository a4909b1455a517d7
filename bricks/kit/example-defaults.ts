import type * as z from 'zod'
import type { Brick } from './brick'
import type { ConfigIssue } from './definition/config-issue'
import { readSettings } from './settings'

/** A setting that is left out, and whose default is only an example. */
interface OmittedExample {
  name: string
  title: string
  kind: z.GlobalMeta['exampleDefault']
  widget: z.GlobalMeta['widget']
  value: z.core.util.JSONType
}

/** Whether a setting has an effect, given the values of the others with their defaults. */
export const settingApplies = (
  { settingConditions }: Pick<Brick, 'settingConditions'>,
  config: Readonly<Record<string, unknown>>,
  name: string,
): boolean =>
  [settingConditions?.[name] ?? {}]
    .flat()
    .some((rule) => Object.entries(rule).every(([other, values]) => values.includes(String(config[other]))))

/** Returns the settings for which an example would take effect. `settings` are the raw settings in the graph. */
export function omittedExamples(brick: Brick, settings: Readonly<Record<string, unknown>>): OmittedExample[] {
  const config = readSettings(brick, settings).data
  if (!config) return []
  return Object.entries<z.ZodType>(brick.config.shape).flatMap(([name, field]) => {
    if (settings[name] !== undefined) return []
    const { exampleDefault: kind, title = name, widget } = field.meta() ?? {}
    return kind && settingApplies(brick, config, name)
      ? [{ name, title, kind, widget, value: config[name] as OmittedExample['value'] }]
      : []
  })
}

/** Whether a setting whose default is only an example is left out. */
export const lacksRequiredSetting = (brick: Brick, settings: Readonly<Record<string, unknown>>): boolean =>
  omittedExamples(brick, settings).length > 0

/** Reports each omitted setting whose default is an example. Code: `setting_missing`. */
export const checkExamples = (brick: Brick, settings: Readonly<Record<string, unknown>>): ConfigIssue[] =>
  omittedExamples(brick, settings).map(({ name, title, value }) => {
    const config = readSettings(brick, settings).data
    const own = config && brick.editor?.describeMissing?.(config)
    return {
      path: name,
      fix: { title: 'Use the example', path: name, value },
      severity: 'error',
      code: 'setting_missing',
      message: own ?? `“${title}” is required, but the setting “${name}” is missing or undefined. Enter a value.`,
    }
  })
