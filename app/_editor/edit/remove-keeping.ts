import { bypass, explainPortMismatch, type Graph, type NodeView, typeOf, type Wire } from '@/engine/core'
import { reaches } from './compatible'
import { setDisabled } from './disable'
import { type Edit, removeNodes, samePort } from './nodes'

/**
 * Removes bricks, and wires their sources directly to their targets where the types fit. `joined` are the new wires, and `lost` the
 * outgoing value wires for which no source fits.
 */
export function removeKeepingWires(
  graph: Graph,
  ids: ReadonlySet<string>,
  views: Readonly<Record<string, NodeView>>,
): Edit & { joined: readonly Wire[]; lost: readonly Wire[] } {
  const { graph: remaining, selection = [] } = removeNodes(graph, ids)
  const leaving = graph.wires.filter(({ from, to }) => ids.has(from.node) && !ids.has(to.node))
  const enabledNodes = graph.nodes.filter(({ disabled }) => !disabled)
  const bypassed = bypass(setDisabled({ ...graph, nodes: graph.nodes.map(({ disabled: _, ...node }) => node) }, ids, true).graph).wires
  const entering = graph.wires.filter(({ from, to }) => ids.has(to.node) && !ids.has(from.node))
  const removedPart = { ...graph, wires: graph.wires.filter(({ from, to }) => ids.has(from.node) && ids.has(to.node)) }
  const fits = (from: Wire['from'], to: Wire['to']): boolean => {
    const type = views[from.node]?.outputs[from.port]
    const port = views[to.node]?.inputs[to.port]
    return type !== undefined && port !== undefined && explainPortMismatch(typeOf(type), port) === undefined
  }
  const joined = leaving.flatMap(({ from: output, to }): Wire[] => {
    const bypassSource = bypassed.find((wire) => samePort(wire.to, to))?.from
    const { inputs, outputs } = views[output.node] ?? {}
    // The source of an unrelated removed brick would give the target another value, and could close a cycle.
    const sources = entering.filter((wire) => reaches(removedPart, wire.to.node, output.node)).map(({ from }) => from)
    const passed = bypassSource ? [bypassSource] : []
    // A payment’s input keeps its wire only if the removed brick passed a value through, under the same name and type.
    const isPassed = inputs?.[output.port]?.wired === outputs?.[output.port]
    const offered = !views[to.node]?.inputs[to.port]?.isPayment ? [...passed, ...sources] : isPassed ? passed : []
    const from = offered.find((source) => fits(source, to))
    return from ? [{ from, to }] : []
  })
  const carriedValue = ({ node, port }: Wire['from']) =>
    views[node]?.outputs[port] !== 'signal' && enabledNodes.some(({ id }) => id === node)
  const lost = leaving.filter(({ from, to }) => carriedValue(from) && !joined.some((wire) => samePort(wire.to, to)))
  return { graph: { ...remaining, wires: [...remaining.wires, ...joined] }, selection, joined, lost }
}
