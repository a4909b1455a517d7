import { expandGraph, type Graph, type GraphNode, INPUT_VALUES, instancesAround, ROWS } from '@/engine/core'
import { editorTexts } from '../texts'

const staleReasonCache = new WeakMap<Graph, { ran: Graph; reasons: ReadonlyMap<string, string> }>()

/** Returns why a brick’s result is stale: it or an upstream brick has changed since the run. Returns undefined if the result is current. */
export function staleReason(ran: Graph, now: Graph, id: string): string | undefined {
  if (ran === now) return undefined
  const cached = staleReasonCache.get(now)
  if (cached?.ran === ran) return cached.reasons.get(id)
  const reasons = staleReasons(ran, now)
  staleReasonCache.set(now, { ran, reasons })
  return reasons.get(id)
}

/** Compares the bricks that run. An instance of a custom brick is stale if it changed, or if any brick inside it is. */
function staleReasons(ran: Graph, now: Graph): Map<string, string> {
  const expansion = expandGraph(now)
  const reasons = staleSteps(expandGraph(ran).graph, expansion.graph)
  for (const id of expansion.instances.keys()) {
    const reason = ownReason(ran, now, id)
    if (reason !== undefined) reasons.set(id, reason)
  }
  for (const [id, reason] of [...reasons])
    for (const { node } of instancesAround(expansion, id)) if (!reasons.has(node.id)) reasons.set(node.id, reason)
  return reasons
}

function staleSteps(ran: Graph, now: Graph): Map<string, string> {
  const directReasons = now.nodes.flatMap(({ id }): [string, string][] => {
    const reason = ownReason(ran, now, id)
    return reason === undefined ? [] : [[id, reason]]
  })
  const reasons = new Map(directReasons)
  const readers = new Map<string, string[]>()
  for (const { from, to } of directReasons.length === 0 ? [] : now.wires)
    readers.set(from.node, [...(readers.get(from.node) ?? []), to.node])
  for (const queue = directReasons.map(([id]) => id); queue.length > 0; )
    for (const reader of readers.get(queue.pop() ?? '') ?? [])
      if (!reasons.has(reader)) {
        reasons.set(reader, editorTexts.dry.staleUpstream)
        queue.push(reader)
      }
  return reasons
}

function ownReason(ran: Graph, now: Graph, id: string): string | undefined {
  const before = ran.nodes.find((node) => node.id === id)
  const after = now.nodes.find((node) => node.id === id)
  if (!after) return undefined
  if (!before) return editorTexts.dry.addedSince
  const field = before.brick === after.brick && before.version === after.version ? changedField(before, after) : 'version'
  if (field === ROWS) return editorTexts.dry.staleRows
  if (field) return editorTexts.dry.staleSetting(field === INPUT_VALUES ? editorTexts.inspector.inputs : field)
  const inputSources = (graph: Graph) =>
    graph.wires
      .filter(({ to }) => to.node === id)
      .map(({ from, to }) => `${from.node}.${from.port}>${to.port}`)
      .sort()
      .join()
  return inputSources(ran) === inputSources(now) ? undefined : editorTexts.dry.staleWires
}

function changedField({ config: before }: GraphNode, { config: after }: GraphNode): string | undefined {
  if (before === after) return undefined
  return [...new Set([...Object.keys(before), ...Object.keys(after)])].find(
    (key) => JSON.stringify(before[key]) !== JSON.stringify(after[key]),
  )
}
