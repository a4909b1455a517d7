import { describe, expect, it } from 'vitest'
import { emptyGraph, type Graph, MAX_GRAPH_BYTES, parseGraphText, sampleKeyOf, withoutPins } from '@/engine/core'
import { removeNodes } from '../edit/nodes'
import { reconcile } from '../state/reconcile'
import { mergeGraphs } from '../versions/merge/merge-graphs'
import { sampleOf, withSample } from './samples'

const reader = (id: string, path = '$.price') => ({
  id,
  brick: 'json-select',
  version: 5,
  config: { confirmed: { value: { path, as: 'decimal' } } },
  position: { x: 0, y: 0 },
})
const graphOf = (...nodes: Graph['nodes']): Graph => ({ ...emptyGraph(), nodes })
const stored = withSample(graphOf(reader('a'), reader('b')), 'a', '{"price":1}')

describe('a confirmed response', () => {
  it('is saved with the workflow, but not shared', () => {
    expect(parseGraphText(JSON.stringify(stored))).toMatchObject({ graph: { meta: { samples: { a: '{"price":1}' } } } })
    expect(withoutPins(stored).meta).not.toHaveProperty('samples')
  })

  it('is removed with its brick, or with its confirmation', () => {
    const unconfirmed = { ...stored, nodes: stored.nodes.map((node) => ({ ...node, config: {} })) }
    for (const edited of [removeNodes(stored, new Set(['a'])).graph, unconfirmed])
      expect(reconcile(stored, edited)?.meta).toEqual(emptyGraph().meta)
  })

  it('is stored whole or not at all, and never leaves an older one in its place', () => {
    for (const text of ['x'.repeat(64_001), '€'.repeat(30_000)]) expect(sampleOf(withSample(stored, 'a', text), 'a')).toBeUndefined()
    const ids = ['a', 'b', 'c', 'd', 'e']
    const full = ids.reduce((graph, id) => withSample(graph, id, 'x'.repeat(60_000)), graphOf(...ids.map((id) => reader(id))))
    expect(Object.keys(full.meta.samples ?? {})).toEqual(['a', 'b', 'c'])
  })

  it('gives way to an edit that would make the graph too large to save', () => {
    const before = withSample(stored, 'a', 'x'.repeat(60_000))
    const large = { ...reader('large'), config: { text: 'x'.repeat(MAX_GRAPH_BYTES - 10_000) } }
    const after = reconcile(before, { ...before, nodes: [...before.nodes, large] })
    expect(parseGraphText(JSON.stringify(after)).ok).toBe(true)
  })

  it('holds no character that the database refuses', () => {
    expect(sampleOf(withSample(stored, 'a', 'a\0b\ud800'), 'a')).toBe('a\ufffdb\ufffd')
  })

  it('follows an entry of Sources through renaming, reordering and a merge, and is removed with it', () => {
    const entry = (host: string, name = host) => ({ name, request: { url: `https://${host}/` }, ...reader('').config })
    const listing = (...sources: ReturnType<typeof entry>[]) => [{ ...reader('list'), brick: 'sources', config: { sources } }]
    const [base, key] = [graphOf(...listing(entry('a'), entry('b'))), sampleKeyOf(entry('b'))]
    const before = withSample(base, key, '2')
    expect(parseGraphText(JSON.stringify(before)).ok).toBe(true)
    expect(reconcile(before, { ...before, nodes: listing(entry('b', 'Bank'), entry('a')) })?.meta.samples).toEqual({ [key]: '2' })
    expect(mergeGraphs(base, { ...base, name: 'Gold' }, before).graph.meta.samples).toEqual({ [key]: '2' })
    expect(reconcile(before, { ...before, nodes: listing(entry('a')) })?.meta.samples).toBeUndefined()
  })

  it('follows its confirmation through a merge', () => {
    const theirs = withSample({ ...stored, nodes: [reader('a', '$.last'), reader('b')] }, 'a', '{"last":2}')
    const { graph } = mergeGraphs(stored, withSample(stored, 'b', '{"price":3}'), theirs)
    expect(graph.meta.samples).toEqual({ a: '{"last":2}', b: '{"price":3}' })
  })
})
