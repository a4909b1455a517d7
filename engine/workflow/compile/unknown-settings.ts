import { type Brick, unknownSettings } from '../../../bricks/kit'
import type { Diagnostic, Fix } from '../graph/diagnostic'
import { type GraphNode, graphNodeSchema } from '../graph/graph'
import { type Json, valueAt, withValueAt } from '../graph/settings-path'
import { withSettingFix } from './fix-setting'

/** A warning for each setting that the brick does not know, with the name it should have. Code: `unknown_setting`. */
export function checkNames(node: GraphNode, brick: Brick): Diagnostic[] {
  return unknownSettings(brick, node.config).map(({ path, to, message }): Diagnostic => {
    const at = path.join('.')
    const diagnosticBase = { severity: 'warning', code: 'unknown_setting', node: node.id, path: at } as const
    const name = path.at(-1) ?? ''
    const fix: Fix =
      to === undefined
        ? { kind: 'remove-setting', title: `Remove “${name}”`, node: node.id, path: at }
        : { kind: 'rename-setting', title: `Rename to “${to}”`, node: node.id, path: at, to, ...valueUnder(to, path, node, brick) }
    return { ...diagnosticBase, message, fix }
  })
}

/** Returns the corrected value for a renamed setting, if the current value is invalid under the new name and has exactly one correction. */
function valueUnder(to: string, path: readonly string[], { id, config }: GraphNode, brick: Brick): { value?: Json } {
  const renamedPath = [...path.slice(0, -1), to]
  const renamed = withValueAt(withValueAt(config, path, undefined), renamedPath, valueAt(config, path))
  const at = renamedPath.join('.')
  const isRefused = brick.config.safeParse(renamed).error?.issues.some((issue: { path: PropertyKey[] }) => issue.path.join('.') === at)
  if (!isRefused) return {}
  const settings = graphNodeSchema.shape.config.parse(renamed)
  const { fix } = withSettingFix(
    { severity: 'error', code: 'bad_config', path: at, message: '' },
    { node: { id, config: settings }, brick },
  )
  return fix?.kind === 'set-config' ? { value: fix.value } : {}
}
