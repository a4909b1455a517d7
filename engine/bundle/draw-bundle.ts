import { emptyGraph, type Graph } from '../graph/graph'
import type { BundleContent, BundleStep } from './bundle'

/** From one brick to the next on the canvas, px. */
const PITCH = { x: 280, y: 200 }

/** A graph that compiles to a bundle. Places, notes and disabled bricks are no part of one, so its bricks stand in columns, as values flow. */
export function drawBundle({ plan: { steps } }: BundleContent, name: string): Graph {
  const columns = columnsOf(steps)
  const filled = new Map<number, number>()
  return {
    ...emptyGraph(name),
    nodes: steps.map(({ id, brick, version, config }) => {
      const column = columns.get(id) ?? 0
      const row = filled.get(column) ?? 0
      filled.set(column, row + 1)
      return { id, brick, version, config, position: { x: column * PITCH.x, y: row * PITCH.y } }
    }),
    wires: steps.flatMap(({ id, inputs }) => Object.entries(inputs).map(([port, from]) => ({ from, to: { node: id, port } }))),
  }
}

/** Each step stands behind all that feed it; steps come in run order. */
function columnsOf(steps: readonly BundleStep[]): Map<string, number> {
  const columns = new Map<string, number>()
  for (const { id, inputs } of steps) columns.set(id, Math.max(0, ...Object.values(inputs).map(({ node }) => (columns.get(node) ?? 0) + 1)))
  return columns
}
