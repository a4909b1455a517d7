import { autoWirePortsOf } from '@/app/_graph/custom-bricks'
import { type Brick, type InputPort, type OutputTypes, outputTypes } from '@/bricks/kit'
import { explainPortMismatch, type Graph, type NodeView, type PortRef, portLabel, typeOf } from '@/engine/core'
import { connectTexts } from '../texts/connect'

const texts = connectTexts.refusedWires

/** A port that a wire may go to or come from. */
export interface Candidate extends PortRef {
  title: string
  type: string
}

/** Why a wire may not be drawn; undefined when it may. Both ends are named as the compiler knows them. */
export function invalidWireReason(graph: Graph, views: Readonly<Record<string, NodeView>>, from: PortRef, to: PortRef): string | undefined {
  if (from.node === to.node) return texts.itself
  const type = views[from.node]?.outputs[from.port]
  const port = views[to.node]?.inputs[to.port]
  if (type === undefined) return texts.untyped(portLabel(from.port), graph.nodes.find(({ id }) => id === from.node)?.name ?? from.node)
  if (!port) return texts.noInput(portLabel(to.port))
  // The editor adds a When present for a value that may be empty, so only the type that it has otherwise must fit.
  const reason = explainPortMismatch(typeOf(type), port) && explainPortMismatch(presentTypeOf(type), port)
  if (reason) return reason
  return reaches(graph, to.node, from.node) ? texts.circle : undefined
}

const presentTypeOf = (type: string) => typeOf(type.replace(/\?$/, ''))

/** Whether an input refuses a type only because its value may be empty. */
export const fitsOncePresent = (type: string, input: InputPort): boolean =>
  explainPortMismatch(typeOf(type), input) !== undefined && explainPortMismatch(presentTypeOf(type), input) === undefined

/** Whether wires lead from one node to another. */
export function reaches(graph: Graph, from: string, to: string): boolean {
  const seen = new Set<string>()
  const queue = [from]
  for (let id = queue.pop(); id !== undefined; id = queue.pop()) {
    if (id === to) return true
    if (seen.has(id)) continue
    seen.add(id)
    for (const wire of graph.wires) if (wire.from.node === id) queue.push(wire.to.node)
  }
  return false
}

/** Every port in the graph that a wire from or to `end` may connect. */
export function candidatesFor(
  graph: Graph,
  views: Readonly<Record<string, NodeView>>,
  end: PortRef,
  direction: 'from' | 'to',
): Candidate[] {
  return graph.nodes.flatMap(({ id }) => {
    const view = views[id]
    if (!view) return []
    if (direction === 'from')
      return Object.entries(view.inputs)
        .filter(([port]) => invalidWireReason(graph, views, end, { node: id, port }) === undefined)
        .map(([port, { title, accepts, wired }]) => ({ node: id, port, title, type: wired ?? accepts[0] ?? 'json' }))
    return Object.entries(view.outputs)
      .filter(([port]) => invalidWireReason(graph, views, { node: id, port }, end) === undefined)
      .map(([port, type]) => ({ node: id, port, title: portLabel(port), type }))
  })
}

/** A brick that could feed an input, and the output that would do so. */
export interface BrickMatch {
  brick: Brick
  port: string
}

/** Returns the bricks with a main output that an input accepts. Secondary outputs count only for a brick without a main value. */
export function bricksBefore(
  bricks: readonly Brick[],
  views: Readonly<Record<string, NodeView>>,
  end: PortRef,
  settingsOf: (brick: Brick) => object = () => ({}),
): BrickMatch[] {
  const input = views[end.node]?.inputs[end.port]
  if (!input) return []
  return bricks.flatMap((brick) => {
    const outputs = outputsOf(brick, settingsOf(brick))
    const { values, asides, gate } = autoWirePortsOf(brick, outputs)
    const offeredPorts = input.isPayment
      ? values.slice(0, 1)
      : [...(values.length > 0 ? values : asides), ...(gate === undefined ? [] : [gate])]
    const port = offeredPorts.find((name) => explainPortMismatch(typeOf(outputs[name] ?? 'signal'), input) === undefined)
    return port === undefined ? [] : [{ brick, port }]
  })
}

function outputsOf(brick: Brick, settings: object): OutputTypes {
  const parsed = brick.config.safeParse(settings)
  try {
    return parsed.success ? outputTypes(brick, parsed.data, {}) : {}
  } catch {
    // The brick’s output types depend on its inputs, which are not wired yet.
    return {}
  }
}
