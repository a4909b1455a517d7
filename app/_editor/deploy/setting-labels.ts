import { type Catalogue, type GraphNode, settingFields, withUnit } from '@/engine/core'
import type { Change } from '../versions/diff/diff-words'

/** Gives a brick’s changed settings the labels and units that the inspector shows. */
export function labelSettings(
  settings: Change['settings'],
  node: Pick<GraphNode, 'brick' | 'version'>,
  catalogue: Catalogue,
): Change['settings'] {
  const fields = settingFields(node, catalogue)
  return settings.map(({ path: [key = '', ...rest], before, after }) => ({
    path: [fields[key]?.title ?? key, ...rest],
    before: withUnit(before, fields[key]),
    after: withUnit(after, fields[key]),
  }))
}
