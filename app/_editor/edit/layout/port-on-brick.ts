import { autoWirePortsOf } from '@/app/_graph/custom-bricks'
import { mayAutoWire } from '@/bricks/kit'
import { findBrick, type PortRef, type Wire } from '@/engine/core'
import { connectTexts } from '../../texts/connect'
import type { GraphContext } from '../add-after'
import { invalidWireReason } from '../compatible'

const texts = connectTexts.refusedWires

/**
 * Chooses the port for a wire that was dropped on a brick’s body, or says why none fits. Free inputs come before wired ones. Then a port with
 * the same name wins, then a required input or the brick’s main output.
 */
export function wireToBrick(
  { graph, views, catalogue }: GraphContext,
  end: PortRef & { direction: 'from' | 'to' },
  id: string,
): Wire | { reason: string } {
  const node = graph.nodes.find((one) => one.id === id)
  const brick = node && findBrick(catalogue, node.brick, node.version)
  const { inputs = {}, outputs = {} } = views[id] ?? {}
  const own = { node: end.node, port: end.port }
  const fromOutput = end.direction === 'from'
  const isSignal = fromOutput
    ? views[end.node]?.outputs[end.port] === 'signal'
    : views[end.node]?.inputs[end.port]?.accepts.includes('signal')
  const onward = brick ? autoWirePortsOf(brick, outputs) : undefined
  const isWired = (port: string) => graph.wires.some(({ to }) => to.node === id && to.port === port)
  const cost = (port: string): number =>
    (port === end.port ? 0 : 2) + (fromOutput ? 4 * Number(isWired(port)) + Number(inputs[port]?.optional ?? false) : 0)
  const ports = fromOutput
    ? Object.entries(inputs).flatMap(([port, { accepts }]) => (accepts.includes('signal') === isSignal ? [port] : []))
    : isSignal
      ? [...(onward?.gate === undefined ? [] : [onward.gate]), ...Object.keys(outputs).filter((port) => outputs[port] === 'signal')]
      : [...(onward?.values ?? []), ...(onward?.asides ?? [])]
  const wires = ports
    .sort((a, b) => cost(a) - cost(b))
    .map((port): Wire => (fromOutput ? { from: own, to: { node: id, port } } : { from: { node: id, port }, to: own }))
  const reasons = wires.map(({ from, to }) => invalidWireReason(graph, views, from, to))
  const title = brick?.title ?? id
  // A wire from an input to a brick with one value leaves nothing to guess.
  const isClear = ({ from, to }: Wire) =>
    mayAutoWire(from.port, to.port, views[to.node]?.inputs[to.port]) || (!fromOutput && onward?.values.join() === from.port)
  const fitting = wires.filter((_, at) => reasons[at] === undefined)
  if (fitting.length > 0) return fitting.find(isClear) ?? { reason: texts.choosePort }
  return { reason: reasons[0] ?? texts.noPort(title, fromOutput, isSignal === true) }
}
