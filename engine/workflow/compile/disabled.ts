import type { Diagnostic, Fix } from '../graph/diagnostic'
import type { Graph, GraphNode, PortRef } from '../graph/graph'
import { ownEntryOf } from '../graph/of-node'
import { type NodeView, viewOf } from './node-view'
import { runOrder } from './order'
import { type Catalogue, findBrick, resolveNode } from './resolve'

/**
 * Returns views of a graph’s disabled bricks as if they were enabled, so that the editor can draw and wire them. Their errors are not
 * reported.
 */
export function viewsOfDisabled(
  original: Graph,
  views: Readonly<Record<string, NodeView>>,
  catalogue: Catalogue,
): Record<string, NodeView> {
  const disabledNodes = new Map(original.nodes.flatMap((node) => (node.disabled ? [[node.id, node]] : [])))
  const own: Record<string, NodeView> = {}
  if (disabledNodes.size === 0) return own
  const viewAt = (id: string) => ownEntryOf(own, id) ?? ownEntryOf(views, id)
  const { order, cyclic } = runOrder(original)
  for (const id of [...order, ...cyclic]) {
    const node = disabledNodes.get(id)
    const brick = node && findBrick(catalogue, node.brick, node.version)
    if (!node || !brick) continue
    const wires = original.wires.filter(({ to }) => to.node === id)
    const outputOf = (ref: PortRef) => ownEntryOf(viewAt(ref.node)?.outputs ?? {}, ref.port)
    const { resolved } = resolveNode(node, brick, wires, outputOf, catalogue)
    const before = wires.map(({ from }) => viewAt(from.node))
    const isAfterAgreement = before.some((view) => view?.part === 'frontier' || view?.part === 'tail')
    own[id] = viewOf(resolved, {
      part: brick.kind === 'trigger' ? 'trigger' : isAfterAgreement ? 'tail' : 'head',
      agreed: before.length > 0 && before.every((view) => view?.agreed),
    })
  }
  return own
}

/** Rewrites the diagnostics that a disabled brick causes, so that they name it and offer to enable it. */
export function attributeToDisabledNodes(diagnostics: readonly Diagnostic[], original: Graph, catalogue: Catalogue): Diagnostic[] {
  const disabledNodes = new Map(original.nodes.flatMap((node) => (node.disabled ? [[node.id, node]] : [])))
  if (disabledNodes.size === 0) return [...diagnostics]
  const titleOf = ({ brick, version }: GraphNode) => findBrick(catalogue, brick, version)?.title ?? brick
  const enable = (node: GraphNode): Fix => ({ kind: 'enable-node', title: `Enable ${titleOf(node)}`, node: node.id })
  const first = (test: (node: GraphNode) => boolean) => [...disabledNodes.values()].filter(test).sort((a, b) => (a.id < b.id ? -1 : 1))[0]
  const kindOf = ({ brick, version }: GraphNode) => findBrick(catalogue, brick, version)?.kind
  return diagnostics.map((one): Diagnostic => {
    if (one.code === 'no_trigger' || (one.code === 'answer_without_request' && !one.fix))
      return offer(
        one,
        first((node) => kindOf(node) === 'trigger'),
      )
    if (one.code === 'no_settle')
      return offer(
        one,
        first((node) => kindOf(node) === 'settle' || kindOf(node) === 'effect'),
      )
    if (one.code === 'answer_missing')
      return offer(
        one,
        first(({ brick, version }) => findBrick(catalogue, brick, version)?.settle?.answers !== undefined),
      )
    const wires = original.wires.filter(({ from, to }) => disabledNodes.has(from.node) && to.node === one.node)
    if (one.code === 'unreachable')
      return offer(
        one,
        first(({ id }) => wires.some(({ from }) => from.node === id)),
      )
    const source =
      one.port === undefined ? undefined : first(({ id }) => wires.some((wire) => wire.from.node === id && wire.to.port === one.port))
    if (!source) return one
    if (one.code !== 'unwired_input') return offer(one, source)
    const message = `This input comes from ${titleOf(source)}, which is disabled and passes no value on. Enable it, or connect another brick.`
    return { ...one, message, fix: enable(source) }
  })
  function offer(one: Diagnostic, node: GraphNode | undefined): Diagnostic {
    return node ? { ...one, message: `${one.message} ${titleOf(node)} is in the workflow, but disabled.`, fix: enable(node) } : one
  }
}
