import type { Graph, GraphNode } from '../graph/graph'

type Nodes = Record<string, [brick: string, version: number, config?: GraphNode['config']]>

/** Builds Manual → Contract write `harvest`, with more bricks and with wires such as `harvest.delivered>tell.run`. */
export function harvestGraph(more: Nodes = {}, wires = ''): Graph {
  const nodes: Nodes = { start: ['manual', 1], harvest: ['contract-write', 4, { mode: 'function', signature: 'harvest()' }], ...more }
  const endOf = (text = '') => ({ node: text.split('.')[0] ?? '', port: text.split('.')[1] ?? '' })
  const all = `${wires.includes('>harvest.') ? '' : 'start.run>harvest.run'} ${wires}`.trim().split(/\s+/)
  return {
    format: 'phat.graph/1',
    name: 'Harvest',
    nodes: Object.entries(nodes).map(([id, [brick, version, config = {}]]) => ({ id, brick, version, config, position: { x: 0, y: 0 } })),
    wires: all.map((wire) => ({ from: endOf(wire.split('>')[0]), to: endOf(wire.split('>')[1]) })),
    meta: { summary: '', tags: [], targets: {} },
  }
}
