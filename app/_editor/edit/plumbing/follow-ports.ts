import { autoWirePortsOf } from '@/app/_graph/custom-bricks'
import { type Brick, mayAutoWire } from '@/bricks/kit'
import {
  explainPortMismatch,
  type Graph,
  type GraphNode,
  inputValues,
  isCallOrMessageBrick,
  type NodeView,
  type PortRef,
  typeOf,
} from '@/engine/core'
import { withoutExamplePorts } from '../../catalogue/fixed-ports'
import { plumbingTexts as texts } from '../../texts/plumbing'
import { type GraphContext, testedWireOf } from '../add-after'
import { setInputValue } from '../config'
import { looseEndFor } from '../join-flow'
import { connect, removeWires } from '../nodes'
import { namesValue } from './names-value'
import { brickOf, labelOf, nodeAt, type Plumbed, type PlumbingContext } from './step'

/** A parameter with such a name takes a time, although its type also accepts a number. */
const TIME_NAME = /[tT]ime|[dD]eadline|[eE]xpir|(?:At|_at)$/

/**
 * Makes the wires follow a change of settings. An input that is gone loses its wire and its typed value. A renamed input keeps its wire,
 * and a write’s only number gets the value that its condition tests, or that the workflow ends in. A call’s parameter gets either only if
 * it is named after that value. A wire from an output that is gone stays as an error, because it may be all that holds a write back.
 */
export function followPorts(edited: Graph, context: PlumbingContext): Plumbed {
  return edited.nodes.reduce<Plumbed>(
    (done, node) => {
      const old = nodeAt(context.before, node.id)
      if (old?.brick !== node.brick || old.config === node.config || !hasSettledInputs(edited, node, old, context)) return done
      const { graph, notices } = rewire(done.graph, node, old, context)
      return { graph, notices: [...done.notices, ...notices] }
    },
    { graph: edited, notices: [] },
  )
}

/** While a changed setting is invalid or missing, the brick’s inputs are unknown, or only those of an example. */
function hasSettledInputs(graph: Graph, node: GraphNode, old: GraphNode, { compile }: PlumbingContext): boolean {
  const { nodes, diagnostics } = compile(graph)
  const isChanged = (name = '') => node.config[name] !== old.config[name]
  const hasInvalidChange = diagnostics.some(
    (one) => one.node === node.id && one.severity === 'error' && one.port === undefined && isChanged(one.path?.split('.')[0]),
  )
  return !hasInvalidChange && Object.keys(nodes[node.id]?.inputs ?? {}).length > 0
}

function rewire(graph: Graph, node: GraphNode, old: GraphNode, context: PlumbingContext): Plumbed {
  const { before, catalogue, compile } = context
  const views = compile(graph).nodes
  const inputs = views[node.id]?.inputs ?? {}
  const brick = brickOf(node, catalogue)
  if (!brick) return { graph, notices: [] }
  const oldPorts = Object.keys(withoutExamplePorts(brick, old.config, 'inputs', compile(before).nodes[node.id]?.inputs ?? {}))
  const isLost = (port: string) => !Object.hasOwn(inputs, port)
  const lostWires = graph.wires.filter(({ to }) => to.node === node.id && isLost(to.port))
  const lostEnds = lostWires.map(({ to }) => to)
  const cleared = Object.keys(inputValues(node))
    .filter(isLost)
    .reduce(
      (next, port) => setInputValue(next, node.id, port, undefined).graph,
      lostEnds.length > 0 ? removeWires(graph, lostEnds).graph : graph,
    )

  const isFree = (port: string) =>
    !Object.hasOwn(inputValues(node), port) && !graph.wires.some(({ to }) => to.node === node.id && to.port === port)
  const gained = Object.keys(inputs).filter((port) => port !== 'run' && !oldPorts.includes(port) && isFree(port))
  const isRename = gained.length === 1 && lostWires.length === 1 && oldPorts.filter(isLost).length <= 1
  const [onlyNumber, ...otherNumbers] = Object.keys(inputs).filter((port) => inputs[port]?.accepts.includes('decimal'))
  const takesTestedValue = brick.kind === 'settle' && otherNumbers.length === 0
  const offers = [
    { port: gained[0], from: isRename ? lostWires[0]?.from : undefined },
    {
      port: onlyNumber,
      from: takesTestedValue
        ? (testedValueBefore(graph, views, node.id) ?? looseValueFor({ graph, views, catalogue }, node.id, brick))
        : undefined,
    },
  ]
  // A call can mean anything by a number, so a type that fits is no reason to pass one.
  const isCall = brick.kind === 'settle' && isCallOrMessageBrick(brick)
  const suits = (from: PortRef, port: string) =>
    fits(views, from, { node: node.id, port }) && (!isCall || namesValue(port, from, graph, catalogue))
  const [offer] = offers.flatMap(({ port, from }) =>
    port !== undefined && from && gained.includes(port) && suits(from, port) ? [{ from, port }] : [],
  )

  const label = labelOf(graph, node.id, catalogue)
  const dropped = lostWires.filter(({ from }) => from !== offer?.from).map(({ to }) => texts.wireRemoved(to.port, label))
  if (!offer) return { graph: cleared, notices: dropped }
  return {
    graph: connect(cleared, offer.from, { node: node.id, port: offer.port }).graph,
    notices: [...dropped, texts.wireAdded(labelOf(graph, offer.from.node, catalogue), offer.port, label)],
  }
}

function fits(views: Readonly<Record<string, NodeView>>, from: PortRef, to: PortRef): boolean {
  const [type, input] = [views[from.node]?.outputs[from.port], views[to.node]?.inputs[to.port]]
  if (type === undefined || !input || (TIME_NAME.test(to.port) && type !== 'time')) return false
  return mayAutoWire(from.port, to.port, input) && explainPortMismatch(typeOf(type), input) === undefined
}

/** Returns the value that the nearest condition of a brick tests. The search passes bricks that only hand the signal on. */
function testedValueBefore(graph: Graph, views: Readonly<Record<string, NodeView>>, id: string): PortRef | undefined {
  const starters = new Set([id])
  for (const started of starters)
    for (const { from, to } of graph.wires) {
      if (to.node !== started || views[from.node]?.outputs[from.port] !== 'signal') continue
      const tested = testedWireOf(graph, views, from.node)
      if (tested) return tested.from
      starters.add(from.node)
    }
  return undefined
}

/** A call has no input until its function is chosen, so one that was added after a value is still unwired, and that value leads nowhere. */
function looseValueFor(context: GraphContext, id: string, brick: Brick): PortRef | undefined {
  const { graph, views, catalogue } = context
  const node = graph.wires.some(({ to }) => to.node === id) ? undefined : looseEndFor(context, id, brick)
  const source = node === undefined ? undefined : brickOf(nodeAt(graph, node), catalogue)
  if (node === undefined || !source) return undefined
  const { values, gate } = autoWirePortsOf(source, views[node]?.outputs ?? {})
  // The value of a brick such as Deviation, without its signal, would be written in every run.
  return gate === undefined && values[0] !== undefined ? { node, port: values[0] } : undefined
}
