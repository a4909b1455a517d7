import { bricks } from '@/bricks'
import { catalogueOf, emptyGraph, type Graph, type GraphNode, newestBrick } from '@/engine/core'

export const catalogue = catalogueOf(bricks)

export type Nodes = Record<string, [brick: string, config?: GraphNode['config']]>

/** Builds a graph of the newest bricks, with wires such as `above.true>pay.run`. */
export function graphOf(nodes: Nodes, wires: string): Graph {
  const endOf = (text = '') => ({ node: text.split('.')[0] ?? '', port: text.split('.')[1] ?? '' })
  return {
    ...emptyGraph(),
    nodes: Object.entries(nodes).map(([id, [brick, config = {}]]) => ({
      id,
      brick,
      version: newestBrick(catalogue, brick)?.version ?? 1,
      config,
      position: { x: 0, y: 0 },
    })),
    wires: (wires.match(/\S+/g) ?? []).map((wire) => ({ from: endOf(wire.split('>')[0]), to: endOf(wire.split('>')[1]) })),
  }
}

/** Builds Manual → HTTP fetch → JSON select → Median `agree`, with more bricks and wires. */
export const rainGraph = (more: Nodes = {}, wires = ''): Graph =>
  graphOf(
    {
      start: ['manual'],
      fetch: ['http-fetch', { url: 'https://weather.example.com/station' }],
      rain: ['json-select', { path: '$.rainfall_mm' }],
      agree: ['median'],
      ...more,
    },
    `start.run>fetch.run fetch.body>rain.json rain.value>agree.value ${wires}`,
  )
