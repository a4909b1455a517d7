import type { Diagnostic } from '../../graph/diagnostic'
import type { PortRef } from '../../graph/graph'
import type { ResolvedNode } from '../resolve'

/** Smaller shifts of the decimal point are also used for display, such as 5.25 % for 0.0525. */
const MIN_PLACES = 6

/**
 * Warns of a number that is scaled twice. Settle bricks convert a number to an integer by their decimals. Other oracles’ jobs need an
 * explicit multiplication for that, which users tend to copy. Code: `scaled_twice`.
 */
export function checkScale(nodes: readonly ResolvedNode[]): Diagnostic[] {
  const byId = new Map(nodes.map((item) => [item.node.id, item]))
  return nodes.flatMap(({ node, brick, config, from }) =>
    Object.entries((config && brick.settle?.decimals(config)) ?? {}).flatMap(([port, decimals]) =>
      shiftsBefore(from[port], byId)
        .filter(({ places }) => places === decimals && places >= MIN_PLACES)
        .map(
          ({ shiftingNode, without }): Diagnostic => ({
            severity: 'warning',
            code: 'scaled_twice',
            node: node.id,
            port,
            message: `${shiftingNode.brick.title} multiplies by 1${'0'.repeat(decimals)}, and ${brick.title} does so again with its ${decimals} decimals: 1.5 is written as 15${'0'.repeat(2 * decimals - 1)}. Pass the number unscaled.`,
            ...(without ? { fix: { kind: 'set-config', title: 'Multiply only once', node: shiftingNode.node.id, ...without } } : {}),
          }),
        ),
    ),
  )
}

/** Finds the nearest upstream bricks that shift the decimal point of the number at a port, skipping those that pass it through. */
function shiftsBefore(port: PortRef | undefined, nodes: ReadonlyMap<string, ResolvedNode>) {
  const found: { shiftingNode: ResolvedNode; places: number; without?: { path: string; value: string } }[] = []
  const toVisit = new Set(port ? [port.node] : [])
  // A Set’s iterator also visits what is added during the loop.
  for (const id of toVisit) {
    const shiftingNode = nodes.get(id)
    if (!shiftingNode?.config) continue
    const { kind, data } = shiftingNode.brick
    const shift = kind === 'agree' || kind === 'flow' || kind === 'state' ? { places: 0 } : data?.decimalShift?.(shiftingNode.config)
    if (shift?.places) found.push({ shiftingNode, ...shift })
    else if (shift) for (const [input, { node }] of Object.entries(shiftingNode.from)) if (input.startsWith('value')) toVisit.add(node)
  }
  return found
}
