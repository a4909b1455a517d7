import fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { bricks } from '@/bricks'
import { catalogueOf, compile, emptyGraph, type Graph, type Wire } from '@/engine/core'
import { setConfig } from './config'
import { middleOfWire, wireNear } from './layout/wire-near'
import { addNode, connect, spliceNode } from './nodes'
import { removeKeepingWires } from './remove-keeping'
import { bricksBetween, spliceExistingNode, splicePortsOfNode } from './splice'

const catalogue = catalogueOf(bricks)
const viewsOf = (graph: Graph) => compile(graph, catalogue).nodes
const at = (node: string, port: string) => ({ node, port })

/** Manual → HTTP fetch → JSON select → Median → Feed write. */
function feed(): Graph {
  const steps = ['manual', 'http-fetch', 'json-select', 'median', 'feed-write']
  const placed = steps.reduce((graph, id, x) => addNode(graph, { id, version: 1 }, { x: x * 264, y: 0 }).graph, emptyGraph('Feed'))
  const wires: Wire[] = [
    { from: at('manual', 'run'), to: at('http-fetch', 'run') },
    { from: at('http-fetch', 'body'), to: at('json-select', 'json') },
    { from: at('json-select', 'value'), to: at('median', 'value') },
    { from: at('median', 'value'), to: at('feed-write', 'value') },
  ]
  return { ...setConfig(placed, 'http-fetch', ['url'], 'https://example.org/price').graph, wires }
}

const sorted = (wires: readonly Wire[]) => wires.map((wire) => JSON.stringify(wire)).sort()

describe('a brick put into a wire', () => {
  it('is offered for a wire of any type, also where a brick’s own settings are not chosen yet', () => {
    const oracle = addNode(emptyGraph('Price'), { id: 'price-oracle', version: 1 }, { x: 0, y: 0 }).graph
    const wire = { from: at('price-oracle', 'price'), to: at('median', 'value') }
    const graph = { ...addNode(oracle, { id: 'median', version: 1 }, { x: 264, y: 0 }).graph, wires: [wire] }
    expect(bricksBetween(bricks, wire, viewsOf(graph)).length).toBeGreaterThan(1)
  })

  it('and removed with its wires kept gives the old wires back, whichever wire and whichever brick fits', () => {
    const graph = feed()
    const views = viewsOf(graph)
    const choices = graph.wires.flatMap((wire) => bricksBetween(bricks, wire, views).map((match) => ({ wire, ...match })))
    expect(choices.length).toBeGreaterThan(8)
    fc.assert(
      fc.property(fc.constantFrom(...choices), ({ wire, brick, through }) => {
        const spliced = spliceNode(graph, brick, wire.to, through)
        expect(spliced.graph.wires).toHaveLength(graph.wires.length + (through.gate === undefined ? 1 : 2))
        const back = removeKeepingWires(spliced.graph, new Set(spliced.selection), viewsOf(spliced.graph))
        expect(sorted(back.graph.wires)).toEqual(sorted(graph.wires))
        expect(back.lost).toEqual([])
      }),
      { numRuns: 60 },
    )
  })

  it('fits at both ends, so that no type is refused', () => {
    const graph = feed()
    const views = viewsOf(graph)
    for (const wire of graph.wires)
      for (const { brick, through } of bricksBetween(bricks, wire, views)) {
        const spliced = spliceNode(graph, brick, wire.to, through).graph
        expect(compile(spliced, catalogue).diagnostics.filter(({ code }) => code === 'type_mismatch')).toEqual([])
      }
  })

  it('finds room: nothing lies on it', () => {
    const graph = spliceNode(feed(), { id: 'round', version: 1 }, at('feed-write', 'value'), { in: 'value', out: 'value' }).graph
    const xs = graph.nodes.map(({ position }) => position.x).sort((a, b) => a - b)
    for (let index = 1; index < xs.length; index++) expect((xs[index] ?? 0) - (xs[index - 1] ?? 0)).toBeGreaterThanOrEqual(240)
  })

  it('may be one that stands there without a wire, and none that has one', () => {
    const graph = addNode(feed(), { id: 'round', version: 1 }, { x: 0, y: 300 }).graph
    const wire = graph.wires[3]
    if (!wire) throw new Error('The line has four wires.')
    const through = splicePortsOfNode(graph, 'round', wire, viewsOf(graph), catalogue)
    expect(through).toEqual({ in: 'value', out: 'value' })
    expect(splicePortsOfNode(graph, 'json-select', wire, viewsOf(graph), catalogue)).toBeUndefined()
    const led = through && spliceExistingNode(graph, 'round', wire, through).graph
    expect(led?.wires).toContainEqual({ from: at('median', 'value'), to: at('round', 'value') })
    expect(led?.wires).toContainEqual({ from: at('round', 'value'), to: at('feed-write', 'value') })
  })
})

describe('removing a brick and keeping its wires', () => {
  it('says which wires could not be joined', () => {
    const graph = feed()
    const { joined, lost, graph: left } = removeKeepingWires(graph, new Set(['json-select']), viewsOf(graph))
    expect(joined).toEqual([])
    expect(lost).toEqual([{ from: at('json-select', 'value'), to: at('median', 'value') }])
    expect(left.wires).toHaveLength(2)
  })

  it('joins across several bricks in a row', () => {
    let graph = addNode(feed(), { id: 'round', version: 1 }, { x: 0, y: 300 }).graph
    graph = connect(
      connect(graph, at('median', 'value'), at('round', 'value')).graph,
      at('round', 'value'),
      at('feed-write', 'value'),
    ).graph
    const { joined } = removeKeepingWires(graph, new Set(['median', 'round']), viewsOf(graph))
    expect(joined).toEqual([{ from: at('json-select', 'value'), to: at('feed-write', 'value') }])
  })
})

describe('aiming', () => {
  const wires = [
    {
      id: 'a',
      points: [
        { x: 0, y: 0 },
        { x: 100, y: 0 },
        { x: 100, y: 50 },
      ],
    },
    {
      id: 'b',
      points: [
        { x: 0, y: 80 },
        { x: 100, y: 80 },
      ],
    },
  ]
  it('finds the wire under a place, and none that is far', () => {
    expect(wireNear(wires, { x: 104, y: 30 }, 12)?.id).toBe('a')
    expect(wireNear(wires, { x: 50, y: 70 }, 12)?.id).toBe('b')
    expect(wireNear(wires, { x: 50, y: 40 }, 12)).toBeUndefined()
    expect(middleOfWire(wires[0]?.points ?? [])).toEqual({ x: 50, y: 0 })
  })
})
