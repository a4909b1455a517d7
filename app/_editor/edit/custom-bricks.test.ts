import fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { withCustomBricks } from '@/app/_graph/custom-bricks'
import { outlineOf } from '@/app/_graph/previews/outline'
import { compile, emptyGraph, expandGraph, GRAPH_FORMAT, type Graph, ID_PREFIX, parseGraphText, withParameters } from '@/engine/core'
import { bundleIdOf, catalogue, pack, templateFile, templateForm } from '@/engine/workflow/graph/custom/custom.fixture'
import { guideStep } from '../empty/guide'
import { findBricks } from '../find/find-bricks'
import { compileGraph } from '../state/compiled'
import { reconcile } from '../state/reconcile'
import { deployBlockers } from '../top/missing'
import { addAfter, connectAfter, startOf } from './add-after'
import { addDraft } from './add-draft'
import { copyNodes, duplicateNodes, pasteGraph, toText } from './clipboard'
import { addNode, removeNodes } from './nodes'
import { reachOf } from './reach'
import { splicePortsOfNode } from './splice'
import { summariseGraph } from './summary'

const plain = templateForm('eth-usd-demo')
const source = pack(plain, ['oracle', 'agree'], 'Source').graph
const whole = pack(plain, ['trigger', 'oracle', 'agree', 'deviation', 'feed'], 'Whole').graph
const nested = pack(source, ['source', 'deviation', 'feed'], 'Outer').graph
const only = (...ids: string[]) => new Set(ids)
const target = [{ chain: 'eip155:1', contract: 'feed' as const }]
const withMeta = (graph: Graph, meta: Partial<Graph['meta']>): Graph => ({ ...graph, meta: { ...graph.meta, ...meta } })
const drawnOf = (graph: Graph) => ({ graph, catalogue: withCustomBricks(catalogue, graph), views: compile(graph, catalogue).nodes })
const brickOf = (graph: Graph, key: string) => {
  const brick = withCustomBricks(catalogue, graph).get(key)
  if (!brick) throw new Error(`There is no brick ${key}.`)
  return brick
}

describe('adding and removing', () => {
  it('gives a new brick an id that no brick inside an instance has', () => {
    expect(addNode(source, { id: 'oracle', version: 1 }, { x: 0, y: 0 }).id).toBe('oracle-2')
  })

  it('removes the targets and pins of the bricks inside an instance', () => {
    const graph = withMeta(nested, { targets: { feed: target }, pins: { oracle: { price: 1 }, trigger: { time: 1 } } })
    const { meta } = removeNodes(graph, only('outer')).graph
    expect([meta.targets, meta.pins]).toEqual([{}, { trigger: { time: 1 } }])
  })
})

describe('copy and paste', () => {
  it('copies only the definitions and parameters that the selection uses', () => {
    const { meta } = copyNodes(source, only('source'))
    expect([meta.definitions?.length, meta.parameters?.map(({ name }) => name)]).toEqual([1, ['pair', 'sources']])
    expect(copyNodes(source, only('trigger')).format).toBe(GRAPH_FORMAT)
  })

  it('keeps the bundle id in another workflow', () => {
    expect(bundleIdOf(pasteGraph(emptyGraph(), nested).graph)).toBe(bundleIdOf(plain))
    expect(addDraft(emptyGraph(), nested).graph.meta).toMatchObject({ definitions: { length: 2 }, parameters: { length: 5 } })
  })

  it('gives a second copy its own id, inner ids, targets and parameters', () => {
    const { graph, selection } = duplicateNodes(withMeta(nested, { targets: { feed: target } }), only('outer'))
    expect(selection).toEqual(['outer_2'])
    expect(graph.nodes.at(-1)?.config).not.toHaveProperty([ID_PREFIX])
    expect(graph.meta.targets).toEqual({ feed: target, 'outer_2-feed': target })
    expect(graph.meta.definitions).toHaveLength(2)
    expect(graph.meta.parameters?.find(({ name }) => name === 'pair2')).toMatchObject({
      label: 'Pair 2',
      settings: [{ node: 'outer_2', path: ['pair'] }],
    })
  })

  it('keeps both of two different definitions with one id', () => {
    const other = pack(plain, ['deviation'], 'Source').graph
    const { graph } = pasteGraph(source, copyNodes(other, only('source')))
    expect(graph.meta.definitions?.map(({ id }) => id)).toEqual(['custom:source', 'custom:source-2'])
    expect(graph.nodes.at(-1)?.brick).toBe('custom:source-2')
  })

  const text = { path: ['url'], text: 'https://example.com/{{coin}}' }
  const fetching = withParameters(
    { ...emptyGraph(), nodes: ['a', 'b'].map((id) => ({ id, brick: 'http-fetch', version: 1, config: {}, position: { x: 0, y: 0 } })) },
    [{ name: 'coin', label: 'Coin', type: 'text', default: 'eth', settings: ['a', 'b'].map((node) => ({ node, ...text })) }],
  )

  it('renames a copy’s parameter in its texts', () => {
    expect(duplicateNodes(fetching, only('a')).graph.meta.parameters?.[1]?.settings).toEqual([
      { node: 'http-fetch', path: ['url'], text: 'https://example.com/{{coin2}}' },
    ])
  })

  it('returns a brick that was cut to the parameter that it shared', () => {
    const cut = reconcile(fetching, removeNodes(fetching, only('b')).graph) ?? emptyGraph()
    expect(pasteGraph(cut, copyNodes(fetching, only('b'))).graph.meta.parameters).toEqual(fetching.meta.parameters)
  })

  it('always leaves a graph that can be saved and expands without a refusal', () => {
    const graphs = fc.constantFrom(plain, source, whole, nested, pack(plain, ['deviation', 'feed'], 'Source').graph)
    const step = fc.record({
      kind: fc.constantFrom('duplicate', 'paste', 'cut'),
      other: graphs,
      picks: fc.array(fc.nat(), { minLength: 1, maxLength: 4 }),
    })
    fc.assert(
      fc.property(graphs, fc.array(step, { minLength: 1, maxLength: 6 }), (start, steps) => {
        let graph = start
        for (const { kind, other, picks } of steps) {
          const from = kind === 'paste' ? other : graph
          const ids = only(...picks.map((pick) => from.nodes[pick % from.nodes.length]?.id ?? ''))
          const copied = parseGraphText(toText(copyNodes(from, ids)))
          if (!copied.ok) throw new Error(copied.diagnostics[0]?.message)
          const into = (kind === 'cut' && reconcile(graph, removeNodes(graph, ids).graph)) || graph
          const pasted = pasteGraph(into, copied.graph).graph
          const size = (one: Graph) => expandGraph(one).graph.nodes.length
          expect(expandGraph(pasted).diagnostics).toEqual([])
          expect(size(pasted)).toBe(size(into) + size(copied.graph))
          graph = reconcile(into, pasted) ?? into
          expect(parseGraphText(toText(graph))).toEqual({ ok: true, graph })
        }
      }),
      { numRuns: 25 },
    )
  })
})

describe('wiring', () => {
  const gate = pack(plain, ['agree', 'deviation'], 'Gate').graph

  it('connects the next brick to an instance’s value and to its signal', () => {
    const graph = removeNodes(gate, only('feed')).graph
    const added = addAfter(drawnOf(graph), { node: 'gate' }, brickOf(graph, 'feed-write@1'), { x: 0, y: 0 })
    expect(added.graph.wires.filter(({ to }) => to.node === added.id).map(({ from, to }) => [from.port, to.port])).toEqual([
      ['value', 'value'],
      ['pass', 'run'],
    ])
  })

  it('never wires a run input that an instance lacks', () => {
    const definitions = (gate.meta.definitions ?? []).map((one) => ({ ...one, inputs: one.inputs.filter(({ name }) => name !== 'run') }))
    const graph = withMeta({ ...gate, wires: [] }, { definitions })
    expect(connectAfter(drawnOf(graph), { node: 'trigger' }, brickOf(graph, 'custom:gate@1'), 'gate').wires).not.toContainEqual(
      expect.objectContaining({ to: { node: 'gate', port: 'run' } }),
    )
  })

  it('starts a source from the trigger inside an instance', () => {
    const { graph } = pack(plain, ['trigger'], 'Start')
    expect(startOf(graph, drawnOf(graph).catalogue)).toEqual({ node: 'start', port: 'run' })
  })

  it('splices an instance into a wire', () => {
    const wire = { from: { node: 'oracle', port: 'price' }, to: { node: 'feed', port: 'value' } }
    const { graph, views, catalogue: known } = drawnOf({ ...gate, wires: [wire] })
    expect(splicePortsOfNode(graph, 'gate', wire, views, known)).toEqual({ in: 'value', out: 'value', gate: 'pass' })
  })
})

describe('a workflow that is one instance', () => {
  const known = withCustomBricks(catalogue, whole)
  const compiled = compileGraph(whole, known)

  it('lacks nothing', () => {
    expect(deployBlockers(compiled)).toEqual([])
    expect(guideStep(whole, known, new Set())).toBeUndefined()
  })

  it('has the summary and the reach of its bricks', () => {
    const unpacked = templateFile('eth-usd-demo')
    expect(summariseGraph(whole, known, compiled, 7)).toEqual(summariseGraph(unpacked, catalogue, compileGraph(unpacked, catalogue), 7))
    expect(reachOf(whole, known, undefined).writes).toBe(1)
  })

  it.each(['brick:median', 'kraken', 'Deviation', 'zone:chain', '-is:unused'])('is found by %s', (query) => {
    expect(findBricks({ graph: whole, compiled, catalogue: known }, query)).toEqual(['whole'])
  })

  it('is drawn on chain in a thumbnail', () => {
    expect(outlineOf(whole, catalogue)).toMatchObject({ bricks: [{ id: 'whole', zone: 'chain' }], problems: 0 })
  })
})
