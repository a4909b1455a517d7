import type { Brick } from '../../../bricks/kit'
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
  if (!config || !brick.replaced) return []
  const misreading = brick.replaced.misreads?.(config, workflow)
  const message = [misreading, brick.replaced.differs(config, node.config, workflow)].filter(Boolean).join(' ')
  const newest = message === '' ? undefined : newestBrick(catalogue, brick.id)
  if (!newest) return []
  const code = misreading === undefined ? 'newer_version' : 'value_misread'
  const warning = { severity: 'warning', code, node: node.id, message } as const
  const fix = upgradeFix(node, brick, newest, workflow)
  const asked = brick.replaced.ask?.(config, node.config, workflow)
  if (!asked) return [{ ...warning, fix }]
  // The plain upgrade comes first, so that a program which takes the first fix loosens nothing.
  const choices = [
    { ...fix, title: asked.keep },
    { ...fix, title: asked.loosen, config: graphNodeSchema.shape.config.parse(asked.settings) },
  ]
  return [{ ...warning, message: `${warning.message} ${asked.question}`, choices }]
}

/** Returns the fix that upgrades a brick to its newest version, and migrates its settings. */
export function upgradeFix(
  node: GraphNode,
  brick: Brick,
  newest: Brick,
  workflow?: VersionContext,
): Extract<Fix, { kind: 'upgrade-node' }> {
  const title = `Upgrade ${newest.title} to version ${newest.version}`
  const config = graphNodeSchema.shape.config.parse(brick.replaced?.upgrade?.(node.config, workflow) ?? node.config)
  return { kind: 'upgrade-node', title, node: node.id, version: newest.version, config }
}
