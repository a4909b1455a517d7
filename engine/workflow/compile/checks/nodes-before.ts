import type { ResolvedNode } from '../resolve'

/** Returns a node and all nodes that its inputs depend on. */
export function nodesBefore(last: ResolvedNode, nodes: readonly ResolvedNode[]): ResolvedNode[] {
  const before = new Set([last])
  for (const { from } of before) {
    const ids = Object.values(from).map(({ node }) => node)
    for (const one of nodes) if (ids.includes(one.node.id)) before.add(one)
  }
  return [...before]
}
