import type { ChainWatch, EventSource } from '@/bricks/kit'
import { eventSourcesOf } from '@/bricks/kit/chains/event-sources'
import { type Catalogue, type DryRunOverrides, expandGraph, findBrick, type Graph } from '@/engine/core'
import type { ChosenChainEvent } from '../../state/dry-run'

/**
 * A graph’s chain trigger. `subject` identifies what it watches, such as a contract’s event. A new filter or threshold does not change it.
 */
export interface ChainTrigger {
  node: string
  kind: ChainWatch['kind']
  subject: string
}

/** Returns a graph’s chain trigger, or undefined if it has none or the trigger’s settings are incomplete. */
export function findChainTrigger(graph: Graph, catalogue: Catalogue): ChainTrigger | undefined {
  for (const { id, brick: name, version, config, disabled } of expandGraph(graph).graph.nodes) {
    const brick = findBrick(catalogue, name, version)
    if (disabled || !brick?.trigger?.watch) continue
    try {
      const watch = brick.trigger.watch(brick.config.parse(config))
      if (watch.kind === 'substrate-event')
        return { node: id, kind: watch.kind, subject: JSON.stringify([watch.chain, watch.pallet, watch.names]) }
      const source =
        watch.kind === 'event'
          ? eventSourcesOf<EventSource>(watch).flatMap(({ address, topics }) => [address, topics[0]])
          : watch.kind === 'state'
            ? watch.read
            : null
      return { node: id, kind: watch.kind, subject: JSON.stringify([watch.chain, source]) }
    } catch {
      // The compiler reports incomplete settings.
      return undefined
    }
  }
  return undefined
}

/** Pins the chosen past occurrence as the trigger’s input, as long as the trigger still watches the same subject. */
export const pinPastInput = (chainTrigger: ChainTrigger | undefined, past: ChosenChainEvent | undefined): Pick<DryRunOverrides, 'pins'> =>
  chainTrigger && past?.subject === chainTrigger.subject ? { pins: { [chainTrigger.node]: { input: past.input } } } : {}
