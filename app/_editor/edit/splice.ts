import { autoWirePortsOf, definitionOf, inputsOf } from '@/app/_graph/custom-bricks'
import { type Brick, type InputPort, mayAutoWire, type OutputTypes, outputTypes } from '@/bricks/kit'
import { type Catalogue, explainPortMismatch, findBrick, type Graph, type NodeView, typeOf, type Wire } from '@/engine/core'
import { withoutExamplePorts } from '../catalogue/fixed-ports'
import { type Edit, moveNodes, passThrough, roomBefore, type SplicePorts } from './nodes'

type Views = Readonly<Record<string, NodeView>>

/**
 * Returns the ports through which a brick with these settings can be spliced into a wire: an input that accepts the wire’s type, and an
 * output that leads on to its target. `own` replaces the brick’s ports with the compiler’s view of them.
 */
export function splicePortsOf(brick: Brick, settings: unknown, wire: Wire, views: Views, own?: NodeView): SplicePorts | undefined {
  const type = views[wire.from.node]?.outputs[wire.from.port]
  const end = views[wire.to.node]
  const target = end?.inputs[wire.to.port]
  const parsed = brick.config.safeParse(settings)
  if (type === undefined || !end || !target || !parsed.success) return undefined
  const inputs: Record<string, InputPort> =
    own?.inputs ?? withoutExamplePorts(brick, Object(settings), 'inputs', inputsOf(brick, parsed.data))
  const entering = Object.entries(inputs)
    .filter(([name, port]) => mayAutoWire(wire.from.port, name, port) && explainPortMismatch(typeOf(type), port) === undefined)
    .sort(([, a], [, b]) => Number(a.optional ?? false) - Number(b.optional ?? false))
  for (const [port] of entering) {
    const outputs = own?.outputs ?? outputsOf(brick, parsed.data, port, type)
    const { values, gate } = autoWirePortsOf(brick, outputs)
    const fits = (name: string) =>
      (!target.isPayment || name === values[0]) && explainPortMismatch(typeOf(outputs[name] ?? 'signal'), target) === undefined
    const out =
      type === 'signal' && gate !== undefined && fits(gate)
        ? gate
        : (values.find((name) => name === port && fits(name)) ?? values.find(fits))
    // The agreement never waits for a signal.
    const wiresGate = type !== 'signal' && gate !== undefined && end.inputs.run !== undefined && end.part !== 'frontier'
    const tests = type === 'signal' ? testedInputOf(inputs, outputs, end) : undefined
    if (out !== undefined || wiresGate)
      return { in: port, ...(out !== undefined && { out }), ...(wiresGate && { gate }), ...(tests && { tests }) }
  }
  return undefined
}

/** A filter such as Deviation, which passes its value on, tests the value of the brick that it starts, if that has exactly one. */
function testedInputOf(inputs: Record<string, InputPort>, outputs: OutputTypes, target: NodeView): SplicePorts['tests'] {
  const [own, port] = Object.entries(inputs).find(([name, { optional }]) => !optional && Object.hasOwn(outputs, name)) ?? []
  const [value, ...others] = Object.entries(target.inputs).flatMap(([name, { wired, constant }]) =>
    wired === undefined || wired === 'signal' || constant !== undefined ? [] : [{ name, type: wired }],
  )
  if (own === undefined || !port || !value || others.length > 0) return undefined
  return explainPortMismatch(typeOf(value.type), port) === undefined ? { own, target: value.name } : undefined
}

function outputsOf(brick: Brick, config: unknown, port: string, type: string): OutputTypes {
  try {
    const given = outputTypes(brick, config, { [port]: typeOf(type) })
    // Settings that are not chosen yet may leave a type unfinished, such as a price in no currency.
    for (const text of Object.values(given)) typeOf(text)
    return given
  } catch {
    // A brick that lacks other inputs or settings has no output type yet.
    return {}
  }
}

/** Returns the bricks that can be spliced into a wire, each with its ports. Those that need no further inputs come first. */
export const bricksBetween = (
  bricks: readonly Brick[],
  wire: Wire,
  views: Views,
  settingsOf: (brick: Brick) => object = () => ({}),
): { brick: Brick; through: SplicePorts }[] =>
  bricks
    .flatMap((brick) => {
      const through = splicePortsOf(brick, settingsOf(brick), wire, views)
      return through ? [{ brick, through, unwiredCount: countUnwiredInputs(brick, settingsOf(brick), through) }] : []
    })
    .sort((a, b) => a.unwiredCount - b.unwiredCount)
    .map(({ brick, through }) => ({ brick, through }))

/** Counts the required inputs that remain unwired after a brick is spliced into the wire. */
const countUnwiredInputs = (brick: Brick, settings: object, through: SplicePorts): number => {
  const parsed = brick.config.safeParse(settings)
  const inputs = parsed.success ? Object.entries(inputsOf(brick, parsed.data)) : []
  return inputs.filter(([name, { optional }]) => name !== through.in && !optional).length
}

/** Returns the ports for splicing an existing node into a wire, or undefined if the node has wires or does not fit. */
export function splicePortsOfNode(graph: Graph, id: string, wire: Wire, views: Views, catalogue: Catalogue): SplicePorts | undefined {
  const node = graph.nodes.find((one) => one.id === id)
  const brick = node && findBrick(catalogue, node.brick, node.version)
  if (!brick || graph.wires.some(({ from, to }) => from.node === id || to.node === id)) return undefined
  return splicePortsOf(brick, node.config, wire, views, definitionOf(brick) && views[id])
}

/** Splices an existing node into a wire, and moves it between the wire’s ends. */
export function spliceExistingNode(graph: Graph, id: string, wire: Wire, through: SplicePorts): Edit {
  const room = roomBefore(graph, wire.from.node, wire.to.node)
  const placed = room ? moveNodes(room.graph, new Map([[id, room.place]])).graph : graph
  return { ...passThrough(placed, wire.from, id, wire.to, through), selection: [id] }
}
