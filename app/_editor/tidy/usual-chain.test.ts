import ELK from 'elkjs/lib/elk.bundled.js'
import { expect, it } from 'vitest'
import { brickLayoutOf } from '@/app/_graph/brick-layout'
import { boundsOf } from '@/app/_graph/geometry'
import { bricks } from '@/bricks'
import { catalogueOf, compile, emptyGraph, findBrick, type Graph, type GraphNode, newestBrick } from '@/engine/core'
import { usedPorts } from '../edit/used-ports'
import { layOut } from './lay-out'

const catalogue = catalogueOf(bricks)
const elk = new ELK()
const SETTINGS: Record<string, GraphNode['config']> = {
  'http-fetch': { url: 'https://example.com/weather' },
  'json-select': { path: '$.rainfall_mm', as: 'decimal' },
  condition: { right: '50' },
  'contract-write': { signature: 'payout()' },
}

/** Tidies the bricks that some wires connect. A wire is written as “brick.output brick.input”. */
async function tidy(lines: string[]) {
  const endOf = (text = '') => ({ node: text.split('.')[0] ?? '', port: text.split('.')[1] ?? '' })
  const wires = lines.map((line) => ({ from: endOf(line.split(' ')[0]), to: endOf(line.split(' ')[1]) }))
  const nodes = [...new Set(wires.flatMap(({ from, to }) => [from.node, to.node]))].map((id) => ({
    id,
    brick: id,
    version: newestBrick(catalogue, id)?.version ?? 1,
    config: SETTINGS[id] ?? {},
    position: { x: 0, y: 0 },
  }))
  const graph: Graph = { ...emptyGraph(), nodes, wires }
  const [views, used] = [compile(graph, catalogue).nodes, usedPorts(wires)]
  const layouts = new Map(
    nodes.map((node) => [node.id, brickLayoutOf(node, findBrick(catalogue, node.id, node.version), views[node.id], used(node.id), false)]),
  )
  const positions = await layOut(graph, layouts, (root) => elk.layout(root))
  const portAt = (node: string, id: string) => {
    const [position, port] = [positions.get(node), layouts.get(node)?.ports.find((one) => one.id === id)]
    if (!position || !port) throw new Error(`${node} has no port ${id}.`)
    return { x: position.x + port.x, y: position.y + port.y }
  }
  const bounds = boundsOf([...layouts].map(([id, { width, height }]) => ({ x: 0, y: 0, ...positions.get(id), width, height })))
  return { portAt, bounds }
}

const START = ['interval.run http-fetch.run', 'http-fetch.body json-select.json']
const END = ['median.value condition.left', 'condition.true rate-limit.run', 'rate-limit.pass contract-write.run']

it('fits fetch, agree, condition and write beside the palette and the inspector, with straight wires', async () => {
  const { portAt, bounds } = await tidy([...START, 'json-select.value median.value', ...END])
  expect(bounds?.width).toBeLessThanOrEqual(1070)
  expect(bounds?.height).toBeLessThanOrEqual(760)
  expect(portAt('json-select', 'json').y).toBe(portAt('condition', 'left').y)
  expect(portAt('condition', 'true').x).toBe(portAt('rate-limit', 'run').x)
  expect(portAt('rate-limit', 'pass').x).toBe(portAt('contract-write', 'run').x)
})

it('wraps a longer chain after its agreement, so that no ribbon runs back across the canvas', async () => {
  const checks = ['json-select.value round.value', 'round.value bound.value', 'bound.value median.value']
  const { portAt } = await tidy([...START, ...checks, ...END])
  expect(portAt('median', 'value').y).toBe(portAt('json-select', 'json').y)
})
