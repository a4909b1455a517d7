import { bricks } from '@/bricks'
import { catalogueOf, compile, type Graph, parseGraph, upgradeGraph } from '@/engine/core'
import { readReleased } from './releases.fixture'

export const catalogue = catalogueOf(bricks)

export const errorsOf = (graph: Graph) => compile(graph, catalogue).diagnostics.filter(({ severity }) => severity === 'error')

/** Applies the fix of each `brick_changed` error, as the owner would. */
export const confirmChanges = (graph: Graph): Graph => upgradeGraph(graph, catalogue)

/** Opens and compiles the graphs of the release in `folder`, each after `prepare`, and describes their errors. */
export function findGraphErrors(folder: string, prepare = (graph: Graph) => graph): string[] {
  return Object.entries(readReleased<Record<string, unknown>>(folder, 'graphs.json')).flatMap(([name, json]) => {
    const parsed = parseGraph(json)
    const errors = parsed.ok ? errorsOf(prepare(parsed.graph)) : parsed.diagnostics
    return errors.map(({ code, message }) => `${name}: ${code}: ${message}`)
  })
}
