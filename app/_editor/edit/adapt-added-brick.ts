import { REQUEST_PROTOCOLS, REQUEST_TYPES } from '@/bricks/kit/requests/protocol'
import type { Graph, NodeView } from '@/engine/core'
import { setNamed } from './config'
import { connect } from './nodes'

/** The messages for the outputs of a write, which are not agreed values. */
const RESULT_MESSAGES: Readonly<Record<string, string>> = {
  summary: '{{value}}',
  transaction: 'The call was delivered in transaction {{value}}.',
  reason: 'The call failed: {{value}}',
}

/**
 * Completes a brick that was just wired, where its defaults cannot work with that wire. A Condition on a boolean tests “is true”. A Max age
 * after a CSV column gets the time of that row. An Answer gets the trigger’s request and protocol. Safe calls after a list pays
 * each item, and a message with the result of a write says what that is.
 */
export function adaptAddedBrick(graph: Graph, views: Readonly<Record<string, NodeView>>, id: string): Graph {
  const nodeOf = (name: string | undefined) => graph.nodes.find((node) => node.id === name)
  const sourceOf = (node: string, port: string) => graph.wires.find(({ to }) => to.node === node && to.port === port)?.from
  const node = nodeOf(id)
  if (node?.brick === 'answer') return withRequest(graph, views, id)
  if (node?.brick === 'safe-calls') {
    const reader = nodeOf(sourceOf(id, 'items')?.node)
    // By default JSON select reads one number, which cannot be a list.
    const readsNumber = reader?.brick === 'json-select' && !reader.config.as && views[reader.id]?.outputs.value === 'decimal'
    return readsNumber ? setNamed(graph, reader.id, 'as', 'json').graph : withList(graph, views, id)
  }
  if (node?.brick === 'notify' && node.config.message === undefined) {
    const from = sourceOf(id, 'value')
    const isFromWrite = from !== undefined && views[from.node]?.outputs.delivered === 'signal'
    const message = isFromWrite ? RESULT_MESSAGES[from.port] : undefined
    return message === undefined ? graph : setNamed(graph, id, 'message', message).graph
  }
  // The guide runs no plumbing, so `fitOptions` does not reach a Condition that is added beside it.
  if (node?.brick === 'condition') {
    const left = sourceOf(id, 'left')
    const isBoolean = left && views[left.node]?.outputs[left.port] === 'bool'
    const isUntouched = node.config.operator === undefined && !node.config.right && !sourceOf(id, 'right')
    return isBoolean && isUntouched ? setNamed(graph, id, 'operator', 'is_true').graph : graph
  }
  const csv = node?.brick === 'max-age' && !sourceOf(id, 'time') ? nodeOf(sourceOf(id, 'value')?.node) : undefined
  if (csv?.brick !== 'csv' || !csv.config.column) return graph
  const dated = csv.config.timeColumn ? graph : setNamed(graph, csv.id, 'timeColumn', 'Date').graph
  return connect(dated, { node: csv.id, port: 'time' }, { node: id, port: 'time' }).graph
}

export const mayBeList = (type = ''): boolean => /^(?:json$|list<)/.test(type)

function withList(graph: Graph, views: Readonly<Record<string, NodeView>>, id: string): Graph {
  const wire = graph.wires.find(({ from, to }) => to.node === id && mayBeList(views[from.node]?.outputs[from.port]))
  if (!wire) return graph
  const unwired = { ...graph, wires: graph.wires.filter((other) => other !== wire) }
  return connect(setNamed(unwired, id, 'forEach', true).graph, wire.from, { node: id, port: 'items' }).graph
}

function withRequest(graph: Graph, views: Readonly<Record<string, NodeView>>, id: string): Graph {
  for (const protocol of REQUEST_PROTOCOLS) {
    const hasRequest = (node: string) => views[node]?.outputs.request === REQUEST_TYPES[protocol]
    const trigger = graph.nodes.find((node) => hasRequest(node.id))
    if (!trigger) continue
    const wired = connect(graph, { node: trigger.id, port: 'request' }, { node: id, port: 'request' }).graph
    return setNamed(wired, id, 'protocol', protocol).graph
  }
  return graph
}
