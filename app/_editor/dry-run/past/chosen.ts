import type { ChainWatch } from '@/bricks/kit'
import { type Catalogue, expandGraph, findBrick, type Given, type Graph } from '@/engine/core'
import type { ChosenPast } from '../../state/dry-run'

/** The trigger that a chain wakes. `subject` is another once it looks at something else, and stays with another filter or line. */
export interface Watcher {
  node: string
  kind: ChainWatch['kind']
  subject: string
}

/** Undefined where no chain wakes the graph, or its trigger is not set up. */
export function watcherOf(graph: Graph, catalogue: Catalogue): Watcher | undefined {
  for (const { id, brick: name, version, config, disabled } of expandGraph(graph).graph.nodes) {
    const brick = findBrick(catalogue, name, version)
    if (disabled || !brick?.trigger?.watch) continue
    try {
      const watch = brick.trigger.watch(brick.config.parse(config))
      if (watch.kind === 'substrate-event')
        return { node: id, kind: watch.kind, subject: JSON.stringify([watch.chain, watch.pallet, watch.names]) }
      const at = watch.kind === 'event' ? [watch.address, watch.topics[0]] : watch.kind === 'state' ? watch.read : null
      return { node: id, kind: watch.kind, subject: JSON.stringify([watch.chain, at]) }
    } catch {
      // The compiler says what is wrong with half-typed settings.
      return undefined
    }
  }
  return undefined
}

/** What was chosen as the trigger’s input, as long as the trigger looks at the same thing. */
export const givenPast = (watcher: Watcher | undefined, past: ChosenPast | undefined): Pick<Given, 'pins'> =>
  watcher && past?.subject === watcher.subject ? { pins: { [watcher.node]: { input: past.input } } } : {}
