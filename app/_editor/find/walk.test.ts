import { readFileSync } from 'node:fs'
import { describe, expect, it } from 'vitest'
import { bricks } from '@/bricks'
import { catalogueOf, emptyGraph, type Graph, parseGraph } from '@/engine/core'
import { addNode, connect } from '../edit/nodes'
import { compileGraph } from '../state/compiled'
import { describeBrickInGraph } from './describe-brick'
import { walk } from './walk'

const catalogue = catalogueOf(bricks)
const parsed = parseGraph(JSON.parse(readFileSync('public/templates/eth-usd-feed.json', 'utf8')))
const feed: Graph = parsed.ok ? parsed.graph : emptyGraph()

describe('a walk along the wires', () => {
  it('begins at the trigger and follows the values to the write and back', () => {
    expect(walk(feed, undefined, 'downstream')).toBe('trigger')
    const road = ['trigger', 'oracle', 'agree', 'deviation', 'feed']
    for (const [at, id] of road.entries()) {
      expect(walk(feed, id, 'downstream')).toBe(road[at + 1])
      expect(walk(feed, id, 'upstream')).toBe(road[at - 1])
    }
  })

  it('goes up and down among bricks that share a source, and stops at the last', () => {
    const more = addNode(feed, { id: 'http-fetch', version: 1 }, { x: 0, y: 480 })
    const graph = connect(more.graph, { node: 'trigger', port: 'run' }, { node: 'http-fetch', port: 'run' }).graph
    expect(walk(graph, 'oracle', 'next')).toBe('http-fetch')
    expect(walk(graph, 'http-fetch', 'previous')).toBe('oracle')
    expect(walk(graph, 'http-fetch', 'next')).toBeUndefined()
    expect(walk(emptyGraph(), undefined, 'next')).toBeUndefined()
  })
})

describe('a brick in words', () => {
  it('says what it is, what it is wired to and what is wrong', () => {
    expect(describeBrickInGraph(feed, catalogue, compileGraph(feed, catalogue), 'agree')).toBe(
      'Median, agree brick. Inputs: Value from Price oracle. Outputs: Value to Deviation.',
    )
    const lone = addNode(emptyGraph(), { id: 'median', version: 1 }, { x: 0, y: 0 }).graph
    expect(describeBrickInGraph(lone, catalogue, compileGraph(lone, catalogue), 'median')).toMatch(
      /No inputs connected\. No outputs connected\. .+/,
    )
  })
})
