import { readdirSync, readFileSync } from 'node:fs'
import path from 'node:path'
import { describe, expect, it } from 'vitest'
import { bricks } from '@/bricks'
import { catalogueOf, emptyGraph, type Graph, parseGraphText } from '@/engine/core'
import { outlineOf } from './outline'
import { layoutPreview, PREVIEW_BRICK } from './preview-layout'

const catalogue = catalogueOf(bricks)
const folder = path.resolve(import.meta.dirname, '../../../public/templates')
const templates = readdirSync(folder).map((file): Graph => {
  const parsed = parseGraphText(readFileSync(path.join(folder, file), 'utf8'))
  if (!parsed.ok) throw new Error(`${file} is no graph.`)
  return parsed.graph
})
const named = (name: string): Graph => {
  const graph = templates.find((template) => template.name === name)
  if (!graph) throw new Error(`There is no template “${name}”.`)
  return graph
}

describe('the preview of a graph', () => {
  it('ends every wire at its brick, however many run in parallel', () => {
    const outline = outlineOf(templates[0] ?? emptyGraph('Empty'), catalogue)
    const [wire] = outline.wires.filter(({ type }) => type !== 'signal')
    if (!wire) throw new Error('The template has no wire that carries a value.')
    const parallel = [...'abcdefgh'].map((port) => ({ ...wire, to: { ...wire.to, port } }))
    const { bricks, wires } = layoutPreview({ ...outline, wires: parallel })
    const top = bricks.find(({ id }) => id === wire.to.node)?.y ?? 0
    expect(wires.filter(({ to }) => to.y > top && to.y < top + PREVIEW_BRICK.height)).toHaveLength(8)
  })

  it('draws every template without overlap, inside its box', () => {
    for (const graph of templates) {
      const { bricks, width, height } = layoutPreview(outlineOf(graph, catalogue))
      expect(bricks).toHaveLength(graph.nodes.length)
      expect(new Set(bricks.map(({ x, y }) => `${x} ${y}`)).size).toBe(bricks.length)
      for (const { x, y } of bricks) {
        expect(x).toBeGreaterThanOrEqual(0)
        expect(y).toBeGreaterThanOrEqual(0)
        expect(x + PREVIEW_BRICK.width).toBeLessThanOrEqual(width)
        expect(y + PREVIEW_BRICK.height).toBeLessThanOrEqual(height)
      }
    }
  })

  it('runs from left to right and shows the three zones in order', () => {
    const { wires, hulls } = layoutPreview(outlineOf(named('ETH/USD feed'), catalogue))
    for (const { from, to, isVertical } of wires) expect(isVertical ? to.y - from.y : to.x - from.x).toBeGreaterThan(0)
    expect(hulls.map(({ zone }) => zone)).toEqual(['worker', 'agreed', 'chain'])
    expect(hulls.map(({ x }) => x)).toEqual(hulls.map(({ x }) => x).toSorted((a, b) => a - b))
  })

  it('draws bricks where they stand on the canvas, and in columns where they lie on one another', () => {
    const feed = named('ETH/USD feed')
    const placesOf = (graph: Graph) => new Map(layoutPreview(outlineOf(graph, catalogue)).bricks.map(({ id, x, y }) => [id, { x, y }]))
    // The template moves its wider trigger to the left, so that the ports line up. Here the left edges do.
    const stacked = feed.nodes.map((node) => (node.id === 'trigger' ? { ...node, position: { ...node.position, x: 0 } } : node))
    const places = placesOf({ ...feed, nodes: stacked })
    const [trigger, oracle, agree] = ['trigger', 'oracle', 'agree'].map((id) => places.get(id))
    expect(trigger?.x).toBe(oracle?.x)
    expect(trigger?.y).toBeLessThan(oracle?.y ?? 0)
    expect(agree?.y).toBe(oracle?.y)
    const piled = placesOf({ ...feed, nodes: feed.nodes.map((node) => ({ ...node, position: { x: 0, y: 0 } })) })
    expect(new Set([...piled.values()].map(({ x }) => x)).size).toBe(feed.nodes.length)
  })

  it('draws a ribbon only where each worker still has its own value', () => {
    const { wires } = layoutPreview(outlineOf(named('ETH/USD feed'), catalogue))
    expect(wires.filter(({ ribbon }) => ribbon).map(({ id }) => id)).toEqual(['oracle.price>agree.value'])
  })

  it('draws a graph with a circle, and one with nothing', () => {
    const feed = named('ETH/USD feed')
    const circle: Graph = {
      ...feed,
      wires: [...feed.wires, { from: { node: 'oracle', port: 'price' }, to: { node: 'oracle', port: 'run' } }],
    }
    expect(layoutPreview(outlineOf(circle, catalogue)).bricks).toHaveLength(feed.nodes.length)
    expect(layoutPreview(outlineOf(emptyGraph(), catalogue))).toMatchObject({ bricks: [], wires: [], hulls: [] })
  })

  it('shows a crowd of bricks as blocks of their zones, in a frame wider than high', () => {
    const small = named('ETH/USD feed')
    const nodes = Array.from({ length: 100 }, (_, copy) => small.nodes.map((node) => ({ ...node, id: `${node.id}${copy}` }))).flat()
    const { bricks, wires, hulls, width, height } = layoutPreview(outlineOf({ ...small, nodes, wires: [] }, catalogue))
    expect(wires).toEqual([])
    expect(new Set(bricks.map(({ x, y }) => `${x} ${y}`)).size).toBe(nodes.length)
    expect(hulls.map(({ zone }) => zone)).toEqual(['worker', 'agreed', 'chain'])
    expect(width).toBeGreaterThan(height)
  })
})
