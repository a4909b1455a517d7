import type { Graph } from '@/engine/core'

/** A feed that counts its runs, so that a repeated run or a lost state shows as a round with the wrong answer. */
export const counter: Graph = {
  format: 'phat.graph/1',
  name: 'Counter',
  nodes: [
    { id: 'trigger', brick: 'interval', config: { everyMs: 5_000 } },
    { id: 'count', brick: 'counter', config: {} },
    { id: 'feed', brick: 'feed-write', config: { decimals: 0, description: 'Runs' } },
  ].map((node) => ({ ...node, version: 1, position: { x: 0, y: 0 } })),
  wires: [
    { from: { node: 'trigger', port: 'run' }, to: { node: 'count', port: 'run' } },
    { from: { node: 'count', port: 'value' }, to: { node: 'feed', port: 'value' } },
  ],
  meta: { summary: '', tags: [], targets: {} },
}
