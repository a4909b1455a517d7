import { type Graph, newestBrick, type Wire } from '@/engine/core'
import { valueLabelOf } from '../../frequency/condition-subject'
import { plumbingTexts as texts } from '../../texts/plumbing'
import { fitsOncePresent, reaches } from '../compatible'
import { avoidOverlap } from '../layout/avoid-overlap'
import { samePort, spliceNode } from '../nodes'
import { sameWire } from '../wires'
import { brickOf, labelOf, nodeAt, type Plumbed, type PlumbingContext } from './step'

/**
 * Puts a When present into each wire by which the edit leads a value that may be empty to an input that needs one. The brick with that input
 * then waits for the value, and keeps its other conditions.
 */
export function awaitValues(edited: Graph, context: PlumbingContext): Plumbed {
  const { before, catalogue, compile } = context
  const brick = newestBrick(catalogue, 'when-present')
  const wires = wiresThatMayBeEmpty(edited, context)
  if (!brick || wires.length === 0) return { graph: edited, notices: [] }
  const earlier = wiresThatMayBeEmpty(before, context)
  const hasLostSource = ({ to }: Wire) => before.wires.some((old) => samePort(old.to, to) && !nodeAt(edited, old.from.node))
  // The user has left the gap open before, or has just deleted the brick that closed it.
  const isLeftToUser = (wire: Wire) => earlier.some((old) => sameWire(old, wire)) || hasLostSource(wire)
  return wires
    .filter((wire) => !isLeftToUser(wire))
    .reduce<Plumbed>(
      ({ graph, notices }, { from, to }) => {
        const value = valueLabelOf(from, graph, catalogue) ?? labelOf(graph, from.node, catalogue)
        const spliced = spliceNode(graph, brick, to, { in: 'value', out: 'value' }, { reason: texts.stillEmpty(value) })
        return {
          graph: avoidOverlap(graph, spliced, catalogue, compile(graph).nodes).graph,
          notices: [...notices, texts.waitAdded(brick.title, labelOf(graph, to.node, catalogue), value)],
        }
      },
      { graph: edited, notices: [] },
    )
}

/**
 * An agree brick cannot wait, because every worker has to report to it. A Condition accepts null, but has to wait for a field that is not
 * filled in yet, because “is not” would hold for it.
 */
function wiresThatMayBeEmpty(graph: Graph, { catalogue, compile }: PlumbingContext): Wire[] {
  const views = compile(graph).nodes
  const emptyFields = graph.nodes.filter(({ config }) => config.mayBeEmpty)
  return graph.wires.filter(({ from, to }) => {
    const [type, input] = [views[from.node]?.outputs[from.port], views[to.node]?.inputs[to.port]]
    const target = brickOf(nodeAt(graph, to.node), catalogue)
    if (type === undefined || !input || target?.kind === 'agree') return false
    const isTested = target?.flow?.condition !== undefined && to.port !== 'run'
    const isEmptyField = type.endsWith('?') && emptyFields.some(({ id }) => reaches(graph, id, from.node))
    return fitsOncePresent(type, input) || (isTested && isEmptyField)
  })
}
