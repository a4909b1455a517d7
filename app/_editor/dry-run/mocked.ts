import { expandGraph, type Graph, innerOutput } from '@/engine/core'
import type { DryRunState } from '../state/dry-run'

/**
 * The steps of a dry run that use mock data: pinned outputs or edited inputs. `others` names further ones: those with a tried value, and
 * mocked steps whose results are reused. A trigger’s pinned `input` only starts the run, so it does not count.
 */
export function mockedSteps(
  graph: Graph,
  steps: readonly { id: string; part: string }[],
  inputs: DryRunState['inputs'],
  others: readonly string[],
): string[] {
  // A file can also pin the output of a custom brick.
  const pinned = Object.entries(graph.meta.pins ?? {}).flatMap(([node, values]) =>
    Object.keys(values).map((port) => innerOutput(expandGraph(graph), { node, port })),
  )
  return steps
    .filter(
      ({ id, part }) =>
        others.includes(id) ||
        Object.keys(inputs[id] ?? {}).length > 0 ||
        pinned.some(({ node, port }) => node === id && (part !== 'trigger' || port !== 'input')),
    )
    .map(({ id }) => id)
}
