import type { Bundle } from '../../workflow/bundle/bundle'
import type { Catalogue } from '../../workflow/compile/resolve'
import { triggerOf } from '../schedule/due'
import type { PlannedWatch } from './sighting'

/** Returns what a bundle’s trigger watches on a chain. */
export function watchOfBundle({ content }: Bundle, catalogue: Catalogue): PlannedWatch {
  const watch = triggerOf(content, catalogue)?.watch
  if (!watch) throw new Error('The bundle has no chain trigger.')
  return watch
}
