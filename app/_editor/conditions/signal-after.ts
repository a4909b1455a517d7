import { autoWirePortsOf } from '@/app/_graph/custom-bricks'
import { findBrick, type PortRef } from '@/engine/core'
import type { GraphContext } from '../edit/add-after'
import { implies } from './requirement'
import { drawnConditionsOf } from './run-conditions'

/**
 * Returns the signal that stands for “after this output”: one of its own brick, or else the nearest one before that brick. A signal counts
 * only if it has all the conditions of the value, so there is none after a brick such as When present, which withholds its value and has no
 * signal.
 */
export function signalAfter({ graph, views, catalogue }: GraphContext, output: PortRef): PortRef | undefined {
  const { ofOutput } = drawnConditionsOf(graph, catalogue)
  const wanted = ofOutput(output)
  const isSignal = ({ node, port }: PortRef) => views[node]?.outputs[port] === 'signal'

  /** The brick’s main signal, and those that fire exactly when `wanted` is met, such as “failed” for a call’s “reason”. */
  function ownSignals(id: string): PortRef[] {
    const node = graph.nodes.find((one) => one.id === id)
    const brick = node && findBrick(catalogue, node.brick, node.version)
    const outputs = views[id]?.outputs ?? {}
    const gate = brick && autoWirePortsOf(brick, outputs).gate
    const isMain = ({ port }: PortRef) => port === gate && (id === output.node || brick?.kind === 'trigger')
    const signals = Object.keys(outputs).map((port) => ({ node: id, port }))
    return signals.filter((signal) => isSignal(signal) && (isMain(signal) || implies(wanted, ofOutput(signal))))
  }

  // A Set’s iterator also visits what is added during the loop, which makes this a breadth-first search.
  const upstream = new Set([output.node])
  for (const id of upstream) {
    const sources = graph.wires.flatMap(({ from, to }) => (to.node === id ? [from] : []))
    const starting = sources.filter((source) => isSignal(source) && implies(wanted, ofOutput(source)))
    const found = [...ownSignals(id), ...starting].find((signal) => implies(ofOutput(signal), wanted))
    if (found) return found
    for (const { node } of sources) upstream.add(node)
  }
  return undefined
}
