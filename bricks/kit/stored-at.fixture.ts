import { parseType, type StoredBrick } from '.'

interface Wiring {
  /** The wire type at each input. */
  inputs?: Record<string, string>
  constants?: Record<string, string>
  /** The outputs that have a wire. */
  wired?: string[]
}

/** Builds the argument of a brick’s `migrate`. */
export const storedAt = (
  version: number,
  settings: StoredBrick['settings'],
  { inputs = {}, constants = {}, wired = [] }: Wiring = {},
): StoredBrick => ({
  version,
  settings,
  inputs: Object.fromEntries(Object.entries(inputs).map(([port, type]) => [port, parseType(type)])),
  constants,
  isWired: (output) => wired.includes(output),
  hasRunsWithin: () => undefined,
})
