import { autoWirePortsOf } from '@/app/_graph/custom-bricks'
import { mayAutoWire } from '@/bricks/kit'
import { findBrick, inputValues, type PortRef, portLabel, type Wire } from '@/engine/core'
import { controlInputOf } from '../../conditions/control-wire'
import { describeBrick } from '../../conditions/describe-conditions'
import { signalAfter } from '../../conditions/signal-after'
import { connectTexts } from '../../texts/connect'
import type { GraphContext } from '../add-after'
import { invalidWireReason, reaches } from '../compatible'
import { samePort } from '../nodes'

const texts = connectTexts.refusedWires

/** The end at which the user started to draw a wire. */
type LooseEnd = PortRef & { direction: 'from' | 'to' }

/** The wire that a drop draws. `note` tells the user that it is a control wire instead of the dragged value. */
export interface DroppedWire extends Wire {
  note?: { title: string; text: string }
}

/** The outcome of a drop: a wire, or why there is none. */
export type WireDrop = DroppedWire | { reason: string }

const brickOf = ({ graph, catalogue }: GraphContext, id: string) => {
  const node = graph.nodes.find((one) => one.id === id)
  return node && findBrick(catalogue, node.brick, node.version)
}

const isWired = ({ graph }: GraphContext, input: PortRef): boolean => graph.wires.some(({ to }) => samePort(to, input))

/** The first wire from a trigger to a brick is meant to start it, whichever of the trigger’s values it comes from. */
const startsBrick = (context: GraphContext, from: PortRef, id: string): boolean =>
  brickOf(context, from.node)?.kind === 'trigger' && !context.graph.wires.some(({ to }) => to.node === id)

/** Whether an input is required, and has neither a wire nor a typed value. */
function needsValue(context: GraphContext, input: PortRef): boolean {
  const node = context.graph.nodes.find(({ id }) => id === input.node)
  const isTyped = node !== undefined && Object.hasOwn(inputValues(node), input.port)
  return !context.views[input.node]?.inputs[input.port]?.optional && !isTyped && !isWired(context, input)
}

/**
 * Chooses the wire for a drop on a brick’s card: the port that fits. If none does and the brick needs no value, the wire makes the later
 * brick run after the earlier.
 */
export function wireToBrick(context: GraphContext, end: LooseEnd, id: string): WireDrop {
  const own = { node: end.node, port: end.port }
  return end.direction === 'from' ? wireFromOutput(context, own, id) : wireFromInput(context, own, id)
}

/**
 * Chooses the wire for a drop on a port. A value that does not fit an input for a value is refused with the reason. A signal, or the first
 * wire from a trigger, counts as a drop on the card, unless it would replace another input’s value.
 */
export function wireToPort(context: GraphContext, end: LooseEnd, port: PortRef): WireDrop {
  const { graph, views } = context
  const own = { node: end.node, port: end.port }
  const wire = end.direction === 'from' ? { from: own, to: port } : { from: port, to: own }
  const reason = invalidWireReason(graph, views, wire.from, wire.to)
  if (reason === undefined) return wire
  const type = views[wire.from.node]?.outputs[wire.from.port]
  const input = views[wire.to.node]?.inputs[wire.to.port]
  if (type === undefined || !input || own.node === port.node) return { reason }
  const control = controlInputOf(graph, context.catalogue, wire.to.node)
  const isControl = (to: PortRef) => control !== undefined && samePort(to, control)
  if (type !== 'signal' && isControl(wire.to)) return runAfter(context, wire.from, wire.to.node) ?? { reason }
  if (type !== 'signal' && !startsBrick(context, wire.from, wire.to.node)) return { reason }
  const drop = wireFromOutput(context, wire.from, wire.to.node)
  const replacesValue = 'to' in drop && !isControl(drop.to) && isWired(context, drop.to)
  return replacesValue ? { reason } : drop
}

/**
 * Free inputs come before wired ones. Then an input with the same name wins, then a required one. A signal starts the brick, unless a
 * required input such as that of Merge waits for one.
 */
function wireFromOutput(context: GraphContext, from: PortRef, id: string): WireDrop {
  const { graph, views, catalogue } = context
  const inputs = views[id]?.inputs ?? {}
  const isSignal = views[from.node]?.outputs[from.port] === 'signal'
  const control = controlInputOf(graph, catalogue, id)
  function cost(port: string): number {
    const isTaken = isWired(context, { node: id, port })
    const isOptional = inputs[port]?.optional ?? false
    if (!isSignal) return 4 * Number(isTaken) + 2 * Number(port !== from.port) + Number(isOptional)
    if (port === control?.port) return 1
    return isTaken || isOptional ? 2 : 0
  }
  const wires = Object.entries(inputs)
    .flatMap(([port, { accepts }]) => (accepts.includes('signal') === isSignal ? [port] : []))
    .sort((a, b) => cost(a) - cost(b))
    .map((port): Wire => ({ from, to: { node: id, port } }))
  const reasons = wires.map(({ to }) => invalidWireReason(graph, views, from, to))
  const fitting = wires.filter((_, at) => reasons[at] === undefined)
  if (fitting.length > 0) return fitting.find(({ to }) => mayAutoWire(from.port, to.port, inputs[to.port])) ?? { reason: texts.choosePort }
  const openInputReason = reasons.find((_, at) => wires[at] && needsValue(context, wires[at].to))
  if (!isSignal && openInputReason !== undefined && !startsBrick(context, from, id)) return { reason: openInputReason }
  const afterwards = isSignal ? undefined : runAfter(context, from, id, reasons[0])
  return afterwards ?? { reason: reasons[0] ?? texts.noPort(describeBrick(graph, catalogue, id), true, isSignal) }
}

/** An output with the input’s name wins, then the brick’s main output. */
function wireFromInput(context: GraphContext, to: PortRef, id: string): WireDrop {
  const { graph, views, catalogue } = context
  const brick = brickOf(context, id)
  const outputs = views[id]?.outputs ?? {}
  const input = views[to.node]?.inputs[to.port]
  const isSignal = input?.accepts.includes('signal') ?? false
  const { values = [], asides = [], gate } = brick ? autoWirePortsOf(brick, outputs) : {}
  const signals = [...(gate === undefined ? [] : [gate]), ...Object.keys(outputs).filter((port) => outputs[port] === 'signal')]
  const wires = (isSignal ? signals : [...values, ...asides])
    .sort((a, b) => Number(b === to.port) - Number(a === to.port))
    .map((port): Wire => ({ from: { node: id, port }, to }))
  const reasons = wires.map(({ from }) => invalidWireReason(graph, views, from, to))
  const fitting = wires.filter((_, at) => reasons[at] === undefined)
  // A wire from an input to a brick with one value leaves nothing to guess.
  const isClear = ({ from }: Wire) => mayAutoWire(from.port, to.port, input) || values.join() === from.port
  if (fitting.length > 0) return fitting.find(isClear) ?? { reason: texts.choosePort }
  const [value] = values
  const isControl = controlInputOf(graph, catalogue, to.node)?.port === to.port
  const afterwards = isControl && value !== undefined ? runAfter(context, { node: id, port: value }, to.node) : undefined
  return afterwards ?? { reason: reasons[0] ?? texts.noPort(describeBrick(graph, catalogue, id), false, isSignal) }
}

/**
 * Returns the control wire that runs a brick whenever an output has a value, or undefined if the two cannot be ordered that way. `misfit`
 * says why the brick does not take the value.
 */
function runAfter(context: GraphContext, output: PortRef, id: string, misfit?: string): WireDrop | undefined {
  const { graph, views, catalogue } = context
  const to = controlInputOf(graph, catalogue, id)
  // The agreement never waits for a signal.
  if (!to || brickOf(context, id)?.kind === 'agree') return undefined
  if (reaches(graph, id, output.node)) return { reason: texts.circle }
  const [source, target] = [describeBrick(graph, catalogue, output.node), describeBrick(graph, catalogue, id)]
  const from = signalAfter(context, output)
  if (!from) return { reason: misfit ?? texts.noSignal(source, target) }
  const reason = invalidWireReason(graph, views, from, to)
  if (reason !== undefined) return { reason }
  const { title, sameSignal, noValue } = connectTexts.runsAfter
  // Advice on converting a trigger’s own values would lead away from the usual first wire.
  const advice = brickOf(context, output.node)?.kind === 'trigger' ? undefined : misfit
  const unsent = noValue(portLabel(output.port))
  const text = advice === undefined ? unsent : `${unsent} ${advice}`
  return { from, to, note: { title: (from.node === output.node ? title : sameSignal)(target, source), text } }
}
