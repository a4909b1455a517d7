import { describe, expect, it } from 'vitest'
import { bricks } from '@/bricks'
import { catalogueOf, compile, emptyGraph, type Graph, type GraphNode } from '@/engine/core'
import { findReader, proposeSource } from '@/engine/workflow/source'
import { confirmInGraph, requestOf, startingChoices } from './confirm-in-graph'

const catalogue = catalogueOf(bricks)
const URL = 'https://api.example.com/price'
const node = (id: string, brick: string, version: number, config: GraphNode['config'] = {}) => ({
  id,
  brick,
  version,
  config,
  position: { x: 0, y: 0 },
})

function withReader(config: GraphNode['config'], others: Graph['nodes'] = [], wires: Graph['wires'] = []) {
  const graph = { ...emptyGraph(), nodes: [node('trigger', 'manual', 1), node('read', 'json-select', 5, config), ...others], wires }
  const reader = findReader(graph, 'read')
  if (!reader) throw new Error('The graph has no reader.')
  return { graph, reader }
}

describe('confirming a reader on the canvas', () => {
  it('gives a brick fresh from the palette its request, in the format of the response', () => {
    const { graph, reader } = withReader({ path: '$.price' })
    const text = 'Wallet,Balance\nHot,10\nCold,7\nTotal,17\n'
    const { confirmed, guards } = proposeSource(text, startingChoices(reader, catalogue, text, true), { nowMs: 0 })
    if (!confirmed) throw new Error('The response cannot be confirmed.')
    const edited = confirmInGraph(graph, catalogue, reader, { request: { url: URL }, format: 'csv', confirmed, guards }, text).graph
    expect(edited.nodes.map(({ brick }) => brick)).toEqual(['manual', 'csv', 'http-fetch', 'list', 'bound'])
    expect(edited.meta.samples).toEqual({ read: text })
    expect(compile(edited, catalogue).diagnostics.filter(({ severity }) => severity === 'error')).toEqual([])
  })

  it('sends a request only if no other brick supplies a part of it', () => {
    const body = { from: { node: 'fetch', port: 'body' }, to: { node: 'read', port: 'json' } }
    const path = { from: { node: 'trigger', port: 'time' }, to: { node: 'fetch', port: 'path' } }
    const requests = [[body], [body, path]].map((wires) => {
      const { graph, reader } = withReader({}, [node('fetch', 'http-fetch', 4, { url: URL })], wires)
      return requestOf(graph, reader)
    })
    expect(requests).toEqual([{ url: URL }, undefined])
  })

  it('does not keep a unit that the response no longer states', () => {
    const { reader } = withReader({
      confirmed: { value: { path: '$.price', as: 'decimal', unit: 'USD' }, checks: { '$.currency': 'USD' } },
    })
    const text = '{"price":1,"currency":"EUR"}'
    expect(proposeSource(text, startingChoices(reader, catalogue, text, true), { nowMs: 0 }).confirmed?.value.unit).toBe('EUR')
  })
})
