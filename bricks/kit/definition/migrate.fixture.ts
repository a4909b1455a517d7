import { parseType } from '../types/types'
import type { StoredBrick } from './migration'

/** Returns a stored brick with wires of these types at its inputs. */
export const storedBrick = (version: number, settings: StoredBrick['settings'], types: Record<string, string> = {}): StoredBrick => ({
  version,
  settings,
  inputs: Object.fromEntries(Object.entries(types).map(([port, type]) => [port, parseType(type)])),
  constants: {},
  isWired: () => false,
  hasRunsWithin: () => undefined,
})
