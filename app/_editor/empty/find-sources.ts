import { parsePath } from '@/bricks/kit/confirmed/path'
import { type Confirmed, confirmedSchema } from '@/bricks/kit/confirmed/schema'
import { type Graph, type GraphNode, type Json, type PortRef, valueAt } from '@/engine/core'

/** Finds the Sources brick. The guide keeps no state of its own, so undo and other edits cannot confuse it. */
export const findSources = ({ nodes }: Graph): GraphNode | undefined =>
  nodes.find(({ brick, disabled }) => brick === 'sources' && !disabled)

/** Returns one setting of each entry of the Sources brick. */
export function settingOfSources(graph: Graph, ...path: string[]): (Json | undefined)[] {
  const entries = findSources(graph)?.config.sources
  return Array.isArray(entries) ? entries.map((entry) => valueAt(entry, path)) : []
}

/** One of the two numbers of a result. `name` is valid as a parameter of a function and in a message. */
export interface ResultPart {
  name: string
  from: PortRef
  isWhole: boolean
}

/** Returns the two numbers of a result that wait for their write, in the order in which they were chosen. Any other graph has none. */
export function findResultParts(graph: Graph): ResultPart[] {
  const ends = graph.nodes.filter(
    ({ id, brick }) => ['once', 'when-present'].includes(brick) && !graph.wires.some(({ from }) => from.node === id),
  )
  const parts = ends.flatMap(({ id }) => {
    const confirmed = confirmedBefore(graph, id)
    return confirmed?.value.as === 'decimal' ? [{ id, confirmed, words: wordsOf(confirmed) }] : []
  })
  if (parts.length !== 2) return []
  const names = parts.map(({ words }, at) => words.findLast((word) => !parts[1 - at]?.words.includes(word)) ?? '')
  const areUsable = names.every((name) => /^(?!(?:run|string|bool|address|bytes|memory|final|u?int\d*)$)[a-z][a-z\d_]{0,31}$/.test(name))
  return parts.map(({ id, confirmed }, at) => ({
    name: (areUsable && names[at]) || (at === 0 ? 'first' : 'second'),
    from: { node: id, port: 'value' },
    isWhole: confirmed.value.whole === true,
  }))
}

/** The field names and labels that lead to a value. */
const wordsOf = ({ value, rows }: Confirmed): string[] =>
  [...Object.values(rows?.where ?? {}), ...(parsePath(value.path) ?? [])]
    .flatMap((step) => (typeof step === 'string' ? [step] : typeof step === 'object' ? step.where.map(([, text]) => text) : []))
    .map((word) => word.toLowerCase().replace(/\W+/g, '_'))

/** Follows a brick’s value back to the reader that it comes from. */
function confirmedBefore({ nodes, wires }: Graph, id: string): Confirmed | undefined {
  const reached = new Set([id])
  for (const each of reached) for (const { from, to } of wires) if (to.node === each && to.port === 'value') reached.add(from.node)
  return confirmedSchema.safeParse(nodes.find((node) => reached.has(node.id) && node.config.confirmed)?.config.confirmed).data
}
