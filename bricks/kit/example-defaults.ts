import type * as z from 'zod'
import type { Brick, VersionDifference } from './brick'
import type { ConfigIssue } from './definition/config-issue'
import { readSettings } from './settings'
import { truncate } from './truncate'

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

/** Whether the brick refuses these settings because a required one is left out. */
export const lacksRequiredSetting = (brick: Brick, settings: Readonly<Record<string, unknown>>): boolean =>
  brick.refusesExamples === true && omittedExamples(brick, settings).length > 0

/** Reports each omitted setting whose default is an example. Codes: `setting_missing`, or the warning `example_default`. */
export const checkExamples = (brick: Brick, settings: Readonly<Record<string, unknown>>): ConfigIssue[] =>
  omittedExamples(brick, settings).map(({ name, title, value }) => {
    const example = typeof value === 'string' ? `the example “${truncate(value.replace(/\s+/g, ' '), 80)}”` : 'an example'
    const config = readSettings(brick, settings).data
    const own = config && brick.editor?.describeMissing?.(config)
    const issueBase = { path: name, fix: { title: 'Use the example', path: name, value } }
    return brick.refusesExamples
      ? {
          ...issueBase,
          severity: 'error',
          code: 'setting_missing',
          message: own ?? `“${title}” is required, but the setting “${name}” is missing or undefined. Enter a value.`,
        }
      : {
          ...issueBase,
          severity: 'warning',
          code: 'example_default',
          message: own
            ? `${own} Until then, it uses ${example}.`
            : `The setting “${name}” is missing or undefined, so ${brick.title} uses ${example} instead. Set “${title}”, even if the example is what you want.`,
        }
  })

/**
 * Adds a version to a released brick. It requires the settings whose defaults are examples, and differs otherwise only by `change`.
 *
 * @example
 * export default requireExamples({ ...httpFetchAt(3, readPages), earlier: [v1, v2] }) // version 4
 */
export function requireExamples<Released extends Brick>(
  released: Released,
  change?: Pick<Brick, 'execute'> & VersionDifference<z.output<Released['config']>>,
): Released {
  const { earlier = [], ...last } = released
  return {
    ...released,
    ...(change && { execute: change.execute }),
    // The releases that gave the earlier version other results did not have this one.
    version: released.version + 1,
    refusesExamples: true,
    earlier: [...earlier, { ...last, replaced: { differs: change?.differs ?? (() => undefined) } }],
  }
}
