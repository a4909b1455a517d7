import { readSettings } from '@/bricks/kit'
import { type Catalogue, findBrick, type GraphNode, settingFields, withUnit } from '@/engine/core'
import type { Change } from '../versions/diff/diff-words'

/** Gives a brick’s changed settings the labels and units that the inspector shows. A limit that becomes unset shows its default. */
export function labelSettings(
  settings: Change['settings'],
  node: Pick<GraphNode, 'brick' | 'version' | 'config'>,
  catalogue: Catalogue,
): Change['settings'] {
  const fields = settingFields(node, catalogue)
  const brick = findBrick(catalogue, node.brick, node.version)
  const config = brick && readSettings(brick, node.config).data
  const implied = config && brick.source?.impliedLimits?.(config)
  const describeUnset = (key: string) => implied?.[key] && `${withUnit(implied[key], fields[key])} (default)`
  return settings.map(({ path: [key = '', ...rest], before, after }) => ({
    path: [fields[key]?.title ?? key, ...rest],
    before: withUnit(before, fields[key]),
    after: after === undefined ? describeUnset(String(key)) : withUnit(after, fields[key]),
  }))
}
