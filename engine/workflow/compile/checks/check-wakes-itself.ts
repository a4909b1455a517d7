import type { ChainWatch } from '../../../../bricks/kit'
import { contractsOf } from '../../../../bricks/kit/chains/event-sources'
import type { Diagnostic } from '../../graph/diagnostic'
import type { Graph } from '../../graph/graph'
import type { ResolvedNode } from '../resolve'

/** One write of a run, with the contracts that it is known to pass through. */
interface Write {
  chain: string
  contracts: readonly string[]
}

/**
 * Explains how a run’s own writes may trigger the next run. `minesOnDemand` means that the watched chain mines a block for each
 * transaction. A threshold cannot loop, because its value must return before it fires again.
 */
export function explainSelfTrigger(watch: ChainWatch, writes: readonly Write[], minesOnDemand: boolean) {
  // An answer goes to the watched contract, but emits no request.
  if (watch.kind === 'event' && watch.requests) return undefined
  const sameChainWrites = writes.filter(({ chain }) => chain === watch.chain)
  const watched = new Set<string>(watch.kind === 'event' ? contractsOf(watch) : [])
  if (sameChainWrites.some(({ contracts }) => contracts.some((one) => watched.has(one.toLowerCase()))))
    return {
      code: 'wakes_itself',
      message:
        'The workflow writes to the contract that it watches. If its write emits this event, that run is skipped to prevent an endless loop.',
      remedy: 'Watch an event that the write does not emit, or filter out the events of the write.',
    }
  if (watch.kind === 'block' && minesOnDemand && watch.everyBlocks <= sameChainWrites.length)
    return {
      code: 'wakes_itself',
      message: 'On this chain, each write mines a block, which would trigger the next run. Runs for such blocks are skipped.',
      remedy: `Run every ${sameChainWrites.length + 1} blocks or more, or use an Interval.`,
    }
  return undefined
}

/**
 * Applies {@link explainSelfTrigger} to a graph’s targets. The addresses of feeds and anchors are only known at deployment. Code:
 * `wakes_itself`.
 */
export function checkWakesItself(nodes: readonly ResolvedNode[], targets: Graph['meta']['targets']): Diagnostic[] {
  const trigger = nodes.find(({ brick }) => brick.trigger?.watch)
  const watch = trigger?.config && trigger.brick.trigger?.watch?.(trigger.config)
  if (!trigger || !watch) return []
  const writes = Object.entries(targets)
    .filter(([id]) => nodes.some(({ node, brick }) => node.id === id && brick.settle))
    .flatMap(([, own]) => own.map(({ chain, contract }) => ({ chain, contracts: [contract] })))
  const why = explainSelfTrigger(watch, writes, watch.chain === 'eip155:31337')
  return why ? [{ severity: 'warning', code: why.code, node: trigger.node.id, message: `${why.message} ${why.remedy}` }] : []
}
