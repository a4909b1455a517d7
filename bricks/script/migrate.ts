import type { Migrate } from '../kit'
import { scriptConfig } from '../kit/script/config'

const KEY_ORDER = 'The script now gets the fields of an object in the order of the source, and not sorted.'
const SEES_KEY_ORDER = /\b(?:Object|Reflect|JSON)\b|\bfor\s*\([^;)]*\bin\b/
const HOLDS_OBJECTS = /\b(?:json|record|price)\b/

/** Version 1 passed inputs with sorted keys. Up to version 2, a returned time could be Unix seconds, which is now refused. */
export const migrate: Migrate = ({ version, settings }) => {
  const { data: config } = scriptConfig.safeParse(settings)
  if (version > 1 || !config) return { verdict: 'same', settings }
  const types = Object.values(config.inputs)
  const getsObjects = types.some((type) => HOLDS_OBJECTS.test(type))
  // The inputs are an object too, and a returned object passes its order on.
  const iterates = SEES_KEY_ORDER.test(config.code) && (getsObjects || types.length > 1)
  const passesOrderOn = getsObjects && /\b(?:json|record)\b/.test(config.output)
  return iterates || passesOrderOn ? { verdict: 'corrected', change: KEY_ORDER, settings } : { verdict: 'same', settings }
}
