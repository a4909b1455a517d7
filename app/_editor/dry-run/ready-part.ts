import {
  type Catalogue,
  type Compiled,
  type CompileResult,
  compile,
  type Diagnostic,
  expandGraph,
  findBrick,
  type Graph,
  outermostId,
} from '@/engine/core'
import { removeNodes } from '../edit/nodes'

/** The part of a workflow that a dry run executes. Without errors, that is the whole workflow. */
export interface ReadyPart {
  compiled: Compiled
  /** The bricks on the canvas that do not run. */
  leftOut: ReadonlySet<string>
}

/**
 * Returns the part of a graph that can run: all but the bricks with an error, and everything behind them. Returns undefined if nothing
 * can run, as without a trigger. `result` is the compiler’s result for the graph.
 */
export function readyPartOf(graph: Graph, catalogue: Catalogue, result: CompileResult): ReadyPart | undefined {
  const leftOut = new Set<string>()
  let remaining = result
  // Leaving out a brick can cause an error in one before it, such as a loop that has lost its end.
  while (!remaining.compiled) {
    const countBefore = leftOut.size
    for (const id of withHeldOutputs(graph, catalogue, [...leftOut, ...bricksWithErrors(remaining.diagnostics)])) leftOut.add(id)
    if (leftOut.size === countBefore) return undefined
    remaining = compile(removeNodes(graph, leftOut).graph, catalogue)
  }
  return { compiled: remaining.compiled, leftOut }
}

const bricksWithErrors = (diagnostics: readonly Diagnostic[]): string[] =>
  diagnostics.flatMap(({ severity, node }) => (severity === 'error' && node !== undefined ? node : []))

/** Returns the bricks that any wire leads to from the given ones, directly or not. */
function bricksBehind({ wires }: Graph, ids: Iterable<string>): Set<string> {
  const readers = new Map<string, string[]>()
  for (const { from, to } of wires) readers.set(from.node, [...(readers.get(from.node) ?? []), to.node])
  const readersOf = (id: string) => readers.get(id) ?? []
  const behind = new Set([...ids].flatMap(readersOf))
  for (const id of behind) for (const reader of readersOf(id)) behind.add(reader)
  return behind
}

/**
 * Returns the given bricks and all that depend on them. A brick that stops the run has no wire to the writes and messages that it
 * prevents, so all of those depend on it.
 */
function withHeldOutputs(graph: Graph, catalogue: Catalogue, ids: readonly string[]): Set<string> {
  const expansion = expandGraph(graph)
  const steps = expansion.graph.nodes
    .filter(({ disabled }) => !disabled)
    .map(({ id, brick, version }) => ({ canvasId: outermostId(expansion, id), brick: findBrick(catalogue, brick, version) }))
  const held = new Set([...ids, ...bricksBehind(graph, ids)])
  const isStopHeld = steps.some(({ canvasId, brick }) => brick?.flow?.stopsRun && held.has(canvasId))
  if (!isStopHeld) return held
  const outputs = steps.filter(({ brick }) => brick?.kind === 'settle' || brick?.kind === 'effect').map(({ canvasId }) => canvasId)
  return new Set([...held, ...outputs, ...bricksBehind(graph, outputs)])
}
