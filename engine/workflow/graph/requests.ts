type Settings = Readonly<Record<string, unknown>>

/**
 * Returns the settings of each request that a brick describes: those of each entry in its list of sources, or else its own. `prefix`
 * starts the dotted path of one of these settings. The settings need not be valid.
 *
 * @example
 * requestsIn({ sources: [{ request: { url } }] }) // => [{ prefix: 'sources.0.request.', settings: { url } }]
 */
export function requestsIn(config: Settings): { prefix: string; settings: Settings }[] {
  const entries = Array.isArray(config.sources) ? config.sources : []
  const nested = entries.flatMap((entry, at) => (entry?.request ? [{ prefix: `sources.${at}.request.`, settings: entry.request }] : []))
  // The brick’s own settings count too if it has a URL, because an unknown setting called `sources` must not hide that request.
  return nested.length > 0 && config.url === undefined ? nested : [{ prefix: '', settings: config }, ...nested]
}
