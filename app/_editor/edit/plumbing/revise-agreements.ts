import { chooseAgreement, expandGraph, type Graph, newestBrick, type Reader, typeOf } from '@/engine/core'
import { plumbingTexts as texts } from '../../texts/plumbing'
import { removeNodes, samePort } from '../nodes'
import { valuePortOf } from '../share-agreement'
import { brickOf, isAutoAgreement, labelOf, newNodesOf, nodeAt, type Plumbed, type PlumbingContext } from './step'

/**
 * Keeps the editor’s agreements fit for their values. One gives way to an agree brick that the user puts next to it, and changes its rule
 * when the edit makes the value an id or an amount to pay, or gives it another type. The user’s own agree bricks are never changed.
 */
export function reviseAgreements(edited: Graph, context: PlumbingContext): Plumbed {
  const automatic = edited.nodes.filter(({ id, disabled }) => isAutoAgreement(id) && !disabled && nodeAt(context.before, id))
  return automatic.reduce<Plumbed>(
    (done, { id }) => {
      const revised = giveWay(done.graph, id, context) ?? changeRule(done.graph, id, context)
      return revised ? { graph: revised.graph, notices: [...done.notices, ...revised.notices] } : done
    },
    { graph: edited, notices: [] },
  )
}

const sourceOf = ({ wires }: Graph, id: string) => wires.find(({ to }) => samePort(to, valuePortOf(id)))?.from

function giveWay(graph: Graph, id: string, { before, catalogue }: PlumbingContext): Plumbed | undefined {
  const source = sourceOf(graph, id)
  if (!source) return undefined
  const own = newNodesOf(graph, before).find((node) => {
    const isOwnAgreement = brickOf(node, catalogue)?.kind === 'agree' && !isAutoAgreement(node.id)
    const input = isOwnAgreement ? sourceOf(graph, node.id) : undefined
    return input && (node.id === source.node || input.node === id || samePort(input, source))
  })
  if (!own) return undefined
  const wires = graph.wires.map((wire) => {
    if (wire.from.node !== id) return wire
    return { ...wire, from: wire.to.node === own.id ? source : valuePortOf(own.id) }
  })
  const position = nodeAt(graph, id)?.position ?? own.position
  const nodes = graph.nodes.map((node) => (node === own ? { ...node, position } : node))
  return {
    graph: removeNodes({ ...graph, nodes, wires }, new Set([id])).graph,
    notices: [texts.agreementReplaced(labelOf(graph, own.id, catalogue), labelOf(graph, id, catalogue))],
  }
}

function changeRule(graph: Graph, id: string, context: PlumbingContext): Plumbed | undefined {
  const { before, catalogue } = context
  const node = nodeAt(graph, id)
  const wanted = agreementWanted(graph, id, context)
  const brick = wanted && newestBrick(catalogue, wanted.brick)
  if (!node || !brick || brick.id === node.brick || agreementWanted(before, id, context)?.brick === brick.id) return undefined
  const changed = { ...node, brick: brick.id, version: brick.version, config: { ...wanted.config } }
  const describe = brick.agreement?.isExact ? texts.agreementMadeExact : texts.agreementChanged
  return {
    graph: { ...graph, nodes: graph.nodes.map((one) => (one === node ? changed : one)) },
    notices: [describe(labelOf(graph, id, catalogue), brick.title, labelOf(graph, sourceOf(graph, id)?.node ?? id, catalogue))],
  }
}

/** Returns the agree brick that the compiler would choose for the value and the readers that this one has. */
function agreementWanted(graph: Graph, id: string, { catalogue, compile }: PlumbingContext) {
  const views = compile(graph).nodes
  const source = sourceOf(graph, id)
  const type = source && views[source.node]?.outputs[source.port]
  if (type === undefined) return undefined
  const { nodes, wires } = expandGraph(graph).graph
  const readers = nodes.flatMap((node): Reader[] => {
    const [brick, view] = [brickOf(node, catalogue), views[node.id]]
    const from = Object.fromEntries(wires.filter(({ to }) => to.node === node.id).map((wire) => [wire.to.port, wire.from]))
    return brick && view ? [{ node, brick, from, inputs: view.inputs, outputs: view.outputs }] : []
  })
  return chooseAgreement(valuePortOf(id), typeOf(type), readers)
}
