// A program that names no reader to `confirmSource` may pass the settings to any version, and only the brick’s function learns which.
import { NOT_IN_FOOTNOTES, RAISED_DIGITS, withoutMarkup } from '../../bricks/kit/confirmed/joined-digits'
import type { Confirmed } from '../../bricks/kit/confirmed/schema'

/** What older versions get in place of the setting `confirmed` that `confirmSource` returned. */
interface Variants {
  /** For the first version of each reader that has the setting. Later versions accept more in it. */
  first?: Confirmed
  /** For the versions of release 0.4.0, whose nodes refuse the fields that 0.5.0 added. */
  older?: Confirmed
}

/** The last version of each reader that gets a variant. A first reader without a variant of its own gets the older one. */
const LAST_VERSIONS = new Map([
  ['json-select', { first: 5, older: 6, skipsRaised: 0 }],
  ['csv', { first: 3, older: 4, skipsRaised: 5 }],
  ['xml', { first: 3, older: 4, skipsRaised: 0 }],
  ['sources', { first: 0, older: 1, skipsRaised: 2 }],
])

const registered = new WeakMap<object, Variants & { original: string }>()

/** Registers what other versions get instead of `confirmed`. */
export function setReaderVariants(confirmed: Confirmed, variants: Variants): void {
  registered.set(confirmed, { ...registered.get(confirmed), ...variants, original: JSON.stringify(confirmed) })
}

/** The settings of a reader, or an entry of Sources. */
interface ReaderSettings {
  confirmed?: Confirmed
  sources?: ReaderSettings[]
}

/** Returns a brick’s settings with the variant for its version, if there is one. Settings that the program has edited are never replaced. */
export function withReaderVariant(id: string, version: number, settings: ReaderSettings): ReaderSettings {
  const last = LAST_VERSIONS.get(id)
  if (!last) return settings
  if (Array.isArray(settings?.sources))
    return { ...settings, sources: settings.sources.map((entry) => withReaderVariant(id, version, entry)) }
  const confirmed = settings?.confirmed
  if (!confirmed) return settings
  // This needs no registration, so a stored copy also gives the bundle that it gave in 0.5.0.
  const own = version <= last.skipsRaised ? withoutMarkup(confirmed, RAISED_DIGITS) : confirmed
  if (version > last.older) return { ...settings, confirmed: withoutMarkup(own, NOT_IN_FOOTNOTES) }
  const variants = registered.get(confirmed)
  if (variants?.original !== JSON.stringify(confirmed)) return own === confirmed ? settings : { ...settings, confirmed: own }
  const first = version <= last.first ? variants.first : undefined
  return { ...settings, confirmed: first ?? variants.older ?? own }
}
