import ELK from 'elkjs/lib/elk.bundled.js'
import { describe, expect, it } from 'vitest'
import { brickLayoutOf } from '@/app/_graph/brick-layout'
import { boundsOf } from '@/app/_graph/geometry'
import { bricks } from '@/bricks'
import { catalogueOf, compile, emptyGraph, type Graph, newestBrick } from '@/engine/core'
import { createEditorStore } from '../state/store'
import { layOut } from '../tidy/lay-out'
import { addAfter } from './add-after'
import { applyFix } from './apply-fix'
import { copyNodes, duplicateNodes, pasteGraph } from './clipboard'
import { moveParts } from './layout/move-parts'
import { placeBeside } from './layout/place-next'
import { wireToBrick } from './layout/port-on-brick'
import { addNode, type Edit } from './nodes'
import { usedPorts } from './used-ports'

const catalogue = catalogueOf(bricks)
const drawnOf = (graph: Graph) => ({ graph, views: compile(graph, catalogue).nodes, catalogue })

function brick(id: string) {
  const found = newestBrick(catalogue, id)
  if (!found) throw new Error(`There is no brick ${id}.`)
  return found
}
const addNext = (graph: Graph, node: string, id: string) =>
  addAfter(drawnOf(graph), { node }, brick(id), placeBeside(graph, catalogue, node, brick(id)))
const chain = (...ids: string[]): Graph =>
  ids.reduce((edit, id) => addNext(edit.graph, edit.id, id), addNode(emptyGraph(), brick('cron'), { x: 0, y: 0 })).graph

function brickLayoutsOf(graph: Graph) {
  const [{ views }, used] = [drawnOf(graph), usedPorts(graph.wires)]
  return new Map(
    graph.nodes.map((node) => [
      node.id,
      brickLayoutOf(node, catalogue.get(`${node.brick}@${node.version}`), views[node.id], used(node.id), true),
    ]),
  )
}
function boxesOf(graph: Graph) {
  const brickLayouts = brickLayoutsOf(graph)
  return graph.nodes.map(({ id, position }) => ({
    id,
    ...position,
    width: brickLayouts.get(id)?.width ?? 0,
    height: brickLayouts.get(id)?.height ?? 0,
  }))
}
const overlapsIn = (graph: Graph): string[] =>
  boxesOf(graph).flatMap((a, at, all) =>
    all
      .slice(0, at)
      .filter((b) => a.x < b.x + b.width && b.x < a.x + a.width && a.y < b.y + b.height && b.y < a.y + a.height)
      .map((b) => `${a.id} on ${b.id}`),
  )

describe('a new brick never lands on another', () => {
  const feed = chain('price-oracle', 'median', 'deviation', 'feed-write')
  const all = new Set(feed.nodes.map(({ id }) => id))
  const insert = (graph: Graph, node: string, port: string) =>
    applyFix(graph, { kind: 'insert', title: '', brick: 'round', config: {}, on: { to: { node, port } } }, catalogue) ?? { graph }
  it.each<[string, (graph: Graph) => Edit]>([
    ['a second branch', (graph) => addNext(graph, 'median', 'notify')],
    ['a second source', (graph) => addNext(graph, 'cron', 'http-fetch')],
    ['a drop on a brick', (graph) => addNode(graph, brick('evm-read'), { x: 16, y: 200 })],
    ['a duplicate', (graph) => duplicateNodes(graph, new Set(['median']))],
    ['a paste', (graph) => pasteGraph(graph, copyNodes(feed, all), { x: 400, y: 200 })],
    ['a fix on a wire', (graph) => insert(graph, 'median', 'value')],
    ['a fix on an input without a wire', (graph) => insert(graph, 'price-oracle', 'missing')],
  ])('%s, three times', (_, edit) => {
    const store = createEditorStore(bricks, feed)
    for (let times = 0; times < 3; times++) store.getState().add(edit)
    const { present } = store.getState().history
    expect(present.nodes.length).toBeGreaterThanOrEqual(feed.nodes.length + 3)
    expect(overlapsIn(present)).toEqual([])
  })

  it('stays where it was dropped if that space is free', () => {
    const store = createEditorStore(bricks, feed)
    store.getState().add(addNode(feed, brick('round'), { x: 400, y: -400 }))
    expect(store.getState().history.present.nodes.at(-1)?.position).toEqual({ x: 400, y: -400 })
  })
})

describe('a wire dropped on a brick’s body', () => {
  const graph = ['condition', 'notify', 'csv'].reduce(
    (before, id) => addNode(before, brick(id), { x: 0, y: 0 }).graph,
    chain('price-oracle', 'median'),
  )
  const drop = (node: string, port: string, on: string, direction: 'from' | 'to' = 'from') =>
    wireToBrick(drawnOf(graph), { node, port, direction }, on)

  it('takes the required input for a value, and the run input for a signal', () => {
    expect(drop('median', 'value', 'condition')).toMatchObject({ to: { port: 'left' } })
    expect(drop('condition', 'false', 'notify')).toMatchObject({ to: { port: 'run' } })
  })

  it('takes the main output when it is drawn from an input', () => {
    expect(drop('notify', 'value', 'price-oracle', 'to')).toMatchObject({ from: { port: 'price' } })
    expect(drop('notify', 'run', 'condition', 'to')).toMatchObject({ from: { port: 'true' } })
  })

  it('says why no port fits', () => {
    expect(drop('median', 'value', 'csv')).toEqual({ reason: expect.stringContaining('takes text') })
    expect(drop('median', 'value', 'cron')).toEqual({ reason: expect.stringContaining('Cron has no input for a value.') })
  })
})

describe('Tidy up', () => {
  const elk = new ELK()
  const tidied = async (graph: Graph) => moveParts(graph, await layOut(graph, brickLayoutsOf(graph), (root) => elk.layout(root))).graph

  it('wraps a chain of 12 bricks into rows that are readable in a 1440 × 900 window', async () => {
    const steps = ['round', 'bound', 'round', 'bound', 'median', 'round', 'ewma', 'deviation', 'feed-write']
    const graph = await tidied(chain('http-fetch', 'json-select', ...steps))
    const { width = 0, height = 0 } = boundsOf(boxesOf(graph)) ?? {}
    expect(graph.nodes).toHaveLength(12)
    expect(Math.min(840 / width, 720 / height)).toBeGreaterThan(0.6)
    expect(overlapsIn(graph)).toEqual([])
  })
})
