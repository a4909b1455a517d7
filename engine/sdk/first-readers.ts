// A program that names no reader to `confirmSource` may pass the settings to any version, and only the brick’s function learns which.

/** The first version of each reader that has the setting `confirmed`. Later versions accept more in it. */
const FIRST_READERS = ['json-select@5', 'csv@3', 'xml@3']

const fallbacks = new WeakMap<object, { original: string; fallback: object }>()

/** Registers what the first readers get instead of `confirmed`, which they cannot read. */
export function setFirstReaderFallback(confirmed: object, fallback: object): void {
  fallbacks.set(confirmed, { original: JSON.stringify(confirmed), fallback })
}

/** Returns a brick’s settings with the fallback for its version, if there is one. Settings that the program has edited are never replaced. */
export function withFirstReaderFallback(id: string, version: number, settings: { confirmed?: object }): object {
  const found = FIRST_READERS.includes(`${id}@${version}`) && settings?.confirmed && fallbacks.get(settings.confirmed)
  return found && found.original === JSON.stringify(settings.confirmed) ? { ...settings, confirmed: found.fallback } : settings
}
