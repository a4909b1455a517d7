import { type Catalogue, expandGraph, type Graph, nameBricks, type StressResult, withBrickNames } from '@/engine/core'

/** The places in which a guard’s title or a note names a brick. An id can also be an ordinary word, such as “value”. */
const MENTION = /(?<=\b(?:after|sources in|clean run,|moves) )[^\s,.]+|^\S+(?= compared each| has a newer)/g

/** Replaces the ids in a stress test’s texts with the bricks’ titles, because the canvas shows no ids. The guards’ edits keep theirs. */
export function nameStressResult(result: StressResult, graph: Graph, catalogue: Catalogue): StressResult {
  const names = nameBricks(expandGraph(graph).graph.nodes, catalogue)
  const nameOf = (id: string) => names.get(id) ?? id
  const named = <Part extends { node: string }>(part: Part): Part => ({ ...part, node: nameOf(part.node) })
  const inText = (text: string) => text.replace(MENTION, nameOf)
  return {
    ...result,
    summary: withBrickNames(result.summary, names),
    notes: result.notes.map(inText),
    events: result.events.map(({ cause, ...event }) => ({ ...named(event), ...(cause && { cause: named(cause) }) })),
    reached: result.reached.map(({ guard, ...finding }) => ({
      ...named(finding),
      ...(guard && { guard: { ...guard, fix: { ...guard.fix, title: inText(guard.fix.title) } } }),
    })),
  }
}
