import type { Graph } from '@/engine/core'

/**
 * Whether two graphs compile to the same result, because they differ only in positions and the workflow’s name. It is cheap, since edits share unchanged
 * objects.
 */
export function compilesIdentically(a: Graph, b: Graph): boolean {
  return (
    a.wires === b.wires &&
    a.meta.definitions === b.meta.definitions &&
    a.meta.parameters === b.meta.parameters &&
    a.meta.targets === b.meta.targets &&
    a.meta.unanswered === b.meta.unanswered &&
    a.nodes.length === b.nodes.length &&
    a.nodes.every((node, at) => {
      const other = b.nodes[at]
      return (
        node === other ||
        (other !== undefined &&
          node.id === other.id &&
          node.config === other.config &&
          node.brick === other.brick &&
          node.name === other.name &&
          node.disabled === other.disabled &&
          node.version === other.version)
      )
    })
  )
}
