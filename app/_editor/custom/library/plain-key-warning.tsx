import type { Diagnostic } from '@/engine/core'
import { Caution } from './caution'
import { libraryTexts } from './texts'

/** Warns before a custom brick is given away with a key in its settings. Shows nothing if `diagnostics` report none. */
export function PlainKeyWarning({ diagnostics }: { diagnostics: readonly Diagnostic[] }) {
  const places = diagnostics
    .filter(({ code }) => code === 'plain_key')
    .map((diagnostic) => diagnostic.inside ?? diagnostic)
    .map(({ node, path }) => `“${path}” of ${node}`)
  return places.length > 0 ? <Caution>{libraryTexts.plainKey([...new Set(places)].join(', '))}</Caution> : null
}
