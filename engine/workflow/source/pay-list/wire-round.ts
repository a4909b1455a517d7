import type { PayList } from '../../../../bricks/kit/pay-list/schema'
import { type Catalogue, findBrick, newestBrick } from '../../compile/catalogue'
import type { Graph, GraphNode } from '../../graph/graph'
import { detachParameters } from '../confirm-reader'
import { payerOf } from './find-list'

const FIELD = 'round'

/**
 * Gives a paying brick the Form that names its rounds, in place of a trigger that only starts runs. If its rounds no longer come from a
 * Form, it loses that wire. The catalogue must have Form.
 */
export function wireRound(graph: Graph, earlier: PayList, payer: GraphNode, catalogue: Catalogue, notes: string[]): Graph {
  const port = payerOf(payer, catalogue)?.list.rounds.port
  const wireTo = (input: string | undefined) => graph.wires.find(({ to }) => to.node === payer.id && to.port === input)
  if (port === undefined) {
    const unused = wireTo(earlier.rounds.port)
    return unused ? { ...graph, wires: graph.wires.filter((wire) => wire !== unused) } : graph
  }
  if (wireTo(port)) return graph
  const trigger = graph.nodes.find(({ brick, version }) => findBrick(catalogue, brick, version)?.kind === 'trigger')
  const form = trigger && formFor(graph, trigger, catalogue)
  if (!form) {
    notes.push(`Start the workflow with a Form, and wire a text field of it to “Round” of “${payer.id}”.`)
    return graph
  }
  const isReplaced = form.brick !== trigger.brick
  if (isReplaced) notes.push('The trigger is now a Form, so nothing is paid until you choose “Run now” and name a round.')
  const before = isReplaced ? detachParameters(graph, trigger.id, []) : graph
  return {
    ...before,
    nodes: before.nodes.map((node) => (node.id === form.id ? form : node)),
    wires: [...before.wires, { from: { node: form.id, port: FIELD }, to: { node: payer.id, port } }],
  }
}

/** Returns the trigger as a Form with a field for the round, unless that would take a value away from another brick. */
function formFor(graph: Graph, trigger: GraphNode, catalogue: Catalogue): GraphNode | undefined {
  const brick = findBrick(catalogue, trigger.brick, trigger.version)
  const config = brick?.config.safeParse(trigger.config).data
  const fields = config ? brick?.trigger?.form?.fields(config) : undefined
  if (fields) {
    if (fields.some(({ name, type }) => name === FIELD && type !== 'text')) return undefined
    const types = Object.fromEntries(fields.map(({ name, type }) => [name, type]))
    return { ...trigger, config: { ...trigger.config, fields: { ...types, [FIELD]: 'text' } } }
  }
  const form = newestBrick(catalogue, 'form')
  const onlyStartsRuns = graph.wires.every(({ from }) => from.node !== trigger.id || from.port === 'run')
  if (!form || !onlyStartsRuns) return undefined
  return { ...trigger, brick: form.id, version: form.version, config: { fields: { [FIELD]: 'text' }, samples: { [FIELD]: 'Trial' } } }
}
