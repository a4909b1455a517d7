import { type Brick, expectsReaderChecks } from '../../../bricks/kit'
import type { VersionContext } from '../../../bricks/kit/brick'
import type { Diagnostic, Fix } from '../graph/diagnostic'
import { type GraphNode, graphNodeSchema } from '../graph/graph'
import { type Catalogue, newestBrick } from './catalogue'

/** Warns if a newer version of the brick would behave differently with these settings, and offers the upgrade. */
export function checkVersion(
  { node, brick, config }: { node: GraphNode; brick: Brick; config?: Record<string, unknown> },
  workflow: VersionContext,
  catalogue: Catalogue,
): Diagnostic[] {
  const message = config && brick.replaced?.differs(config, node.config, workflow)
  const newest = message === undefined ? undefined : newestBrick(catalogue, brick.id)
  if (message === undefined || !newest) return []
  const changesReaders = !workflow.expectsReaderChecks && expectsReaderChecks([{ brick: newest.id, version: newest.version, config: {} }])
  const advice = changesReaders
    ? ' Upgrade any CSV, XML or JSON select brick with it, because they then leave out or refuse more totals.'
    : ''
  return [{ severity: 'warning', code: 'newer_version', node: node.id, message: message + advice, fix: upgradeFix(node, brick, newest) }]
}

/** Returns the fix that upgrades a brick to its newest version, and migrates its settings. */
export function upgradeFix(node: GraphNode, brick: Brick, newest: Brick): Fix {
  const title = `Upgrade ${newest.title} to version ${newest.version}`
  const config = graphNodeSchema.shape.config.parse(brick.replaced?.upgrade?.(node.config) ?? node.config)
  return { kind: 'upgrade-node', title, node: node.id, version: newest.version, config }
}
