import { type Brick, lacksRequiredSetting, readSettings } from '@/bricks/kit'
import type { GraphNode } from '@/engine/core'

type Config = Record<string, unknown>

/**
 * Describes a brick from those of its settings that are valid, so that one half-typed setting does not hide what the others say. Returns
 * undefined if `describe` reads an invalid setting or throws, or if a required setting is missing.
 */
export function fromValidSettings<T>(brick: Brick, settings: GraphNode['config'], describe: (config: Config) => T): T | undefined {
  const invalid = new Set(readSettings(brick, settings).error?.issues.map(({ path }) => path[0]))
  const valid = Object.fromEntries(Object.entries(settings).filter(([name]) => !invalid.has(name)))
  const { data } = readSettings(brick, invalid.size > 0 ? valid : settings)
  if (!data || lacksRequiredSetting(brick, valid)) return undefined
  const guarded = new Proxy(data, {
    get(config, name) {
      if (invalid.has(name)) throw new Error(`The setting “${String(name)}” is invalid.`)
      return Reflect.get(config, name)
    },
  })
  try {
    return describe(guarded)
  } catch {
    // The compiler reports invalid settings.
    return undefined
  }
}
