import fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { bricks } from '../../../../bricks'
import { compile } from '../../compile/compile'
import { randomGraph } from '../../compile/random-graph.fixture'
import { emptyGraph } from '../graph'
import { applyParameters, withParameters } from '../parameters/apply-parameters'
import { parseGraphText } from '../parse-graph'
import { decodeShare, encodeShare } from '../share'
import { adoptDefinitions } from './adopt'
import { addInstance, brickFile, brickOfFile, definitionOfGraph, graphOfDefinition, updateInstances } from './brick-file'
import { bundleIdOf, catalogue, pack, TEMPLATE_SLUGS, templateFile, templateForm, tryPack, unwrap } from './custom.fixture'
import { isCustom } from './definitions'
import { expandGraph } from './expand'
import { packBrick } from './pack'
import { unpackBrick } from './unpack'

const SOURCE = ['fetch', 'fresh', 'select']
const sorted = (list) => list.map((item) => JSON.stringify(item)).sort()
const pick = (nodes, picks) => [...new Set(picks.map((at) => nodes[at % nodes.length].id))]
const picks = fc.array(fc.nat(), { minLength: 1, maxLength: 6 })

describe('packing and unpacking', () => {
  it('never changes the bundle id or the targets, for any selections, nesting and order of unpacking', () => {
    const step = fc.oneof(fc.record({ pack: picks }), fc.record({ unpack: fc.nat() }))
    fc.assert(
      fc.property(
        fc.constantFrom(...TEMPLATE_SLUGS),
        fc.boolean(),
        fc.array(step, { minLength: 1, maxLength: 5 }),
        (slug, withForm, steps) => {
          const original = templateFile(slug)
          const id = bundleIdOf(original)
          // A table that a parameter fills cannot be unpacked.
          let graph = withForm && slug !== 'price-feeds-demo' ? templateForm(slug) : original
          for (const [at, { pack: chosen, unpack }] of steps.entries()) {
            const instances = graph.nodes.filter(isCustom)
            if (chosen) graph = pack(graph, pick(graph.nodes, chosen), `Piece${at}`).graph
            else if (instances.length > 0) graph = unwrap(unpackBrick(graph, instances[unpack % instances.length].id)).graph
            graph = unwrap(parseGraphText(JSON.stringify(graph))).graph
            expect(bundleIdOf(graph)).toBe(id)
            expect(expandGraph(graph)).toMatchObject({ diagnostics: [] })
            expect(expandGraph(graph).graph.meta.targets).toEqual(original.meta.targets)
          }
        },
      ),
      { numRuns: 200 },
    )
  }, 60_000)

  it('gives the same result with disabled bricks and typed inputs on either side', () =>
    fc.assert(
      fc.property(fc.constantFrom(...TEMPLATE_SLUGS), fc.nat(), fc.nat(), picks, (slug, off, cut, chosen) => {
        const file = templateFile(slug)
        const { to } = file.wires[cut % file.wires.length]
        const nodes = file.nodes.map((node, at) => ({
          ...node,
          ...(node.id === to.node && { config: { ...node.config, $inputs: { [to.port]: '7' } } }),
          ...(at === off % file.nodes.length && { disabled: true }),
        }))
        const graph = { ...file, nodes, wires: file.wires.filter((wire) => cut % 2 === 0 || wire.to !== to) }
        const outcomeOf = (one) => {
          const { ok, diagnostics } = compile(one, catalogue)
          return ok ? bundleIdOf(one) : diagnostics.map(({ code }) => code)
        }
        const packed = pack(graph, pick(nodes, chosen))
        expect([packed.graph, unwrap(unpackBrick(packed.graph, packed.node)).graph].map(outcomeOf)).toEqual(Array(2).fill(outcomeOf(graph)))
      }),
      { numRuns: 50 },
    ))

  it('does not silently lose a workflow’s target for a brick inside', () => {
    const { graph, definition } = pack(templateForm('eth-usd-feed'), ['feed'])
    const targeted = { ...graph, meta: { ...graph.meta, targets: { feed: [{ chain: 'eip155:10', contract: 'feed' }] } } }
    expect(expandGraph(targeted).diagnostics).toEqual([])
    expect(expandGraph(unwrap(applyParameters(targeted, { chain: 'eip155:1' })).graph).diagnostics).toMatchObject([
      { code: 'target_unfit' },
    ])
    expect(() => definitionOfGraph(targeted, { ...definition, id: 'custom:outer' })).toThrow('cannot store a target')
  })

  it('keeps the errors of a graph that does not compile, and restores its wires', () => {
    fc.assert(
      fc.property(randomGraph(bricks.slice(0, 30)), picks, (drawn, chosen) => {
        const graph = { ...drawn, wires: [...new Map(drawn.wires.map((wire) => [JSON.stringify(wire), wire])).values()] }
        const packed = pack(graph, pick(graph.nodes, chosen), 'Fragment')
        const codesOf = (one) => compile(one, catalogue).diagnostics.map(({ code }) => code)
        expect(codesOf(packed.graph)).toEqual(codesOf(graph))
        expect(sorted(unwrap(unpackBrick(packed.graph, packed.node)).graph.wires)).toEqual(sorted(graph.wires))
      }),
    )
  })

  it('gives back the same bricks, and the first format if there are no parameters', () => {
    const graph = templateFile('http-json-feed')
    const packed = pack(graph, SOURCE)
    const unpacked = unwrap(unpackBrick(packed.graph, packed.node)).graph
    expect(sorted(unpacked.nodes)).toEqual(sorted(graph.nodes))
    expect(unpacked.meta).toEqual(graph.meta)
  })

  it('turns crossing wires into typed ports, and parameters into settings', () => {
    const { graph, definition, node } = pack(templateForm('http-json-feed'), SOURCE)
    expect(definition.parameters.map(({ name }) => name)).toEqual(['url', 'path', 'timePath', 'unit'])
    expect(compile(graph, catalogue).nodes[node]).toMatchObject({
      part: 'head',
      inputs: { run: { accepts: ['signal'] } },
      outputs: { value: 'decimal(USD)' },
    })
  })

  it.each(['http-json-feed', 'weather-insurance', 'upkeep'])('leaves the form of %s with the same effect', (slug) => {
    const values = {
      'http-json-feed': { path: '$.bid', chain: 'eip155:10' },
      'weather-insurance': { latitude: '47.4' },
      upkeep: { chain: 'eip155:10' },
    }[slug]
    const form = templateForm(slug)
    const packed = pack(
      form,
      form.nodes.slice(1).map(({ id }) => id),
    )
    const outcome = (graph) => {
      const filled = unwrap(applyParameters(graph, values)).graph
      return [bundleIdOf(filled), expandGraph(filled).graph.meta.targets]
    }
    expect(outcome(packed.graph)).toEqual(outcome(form))
    expect(outcome(unwrap(unpackBrick(packed.graph, packed.node)).graph)).toEqual(outcome(form))
  })

  describe('a parameter of the workflow that fills an instance', () => {
    const parameterOf = (name, value, ...settings) => ({ name, label: name, type: 'text', default: value, settings })
    const expectSameEffect = (graph, node, values) => {
      const unpacked = unwrap(parseGraphText(JSON.stringify(unwrap(unpackBrick(graph, node)).graph))).graph
      const [before, after] = [graph, unpacked].map((one) => sorted(expandGraph(unwrap(applyParameters(one, values)).graph).graph.nodes))
      expect(after).toEqual(before)
      expect(before).not.toEqual(sorted(expandGraph(graph).graph.nodes))
      expect(expandGraph(unpacked).diagnostics).toEqual([])
    }

    it('keeps its part of a text, and its item of a list', () => {
      const { graph, node } = pack(templateForm('eth-usd-feed'), ['oracle'])
      const pair = { node, path: ['pair'], text: '{{base}}/USD' }
      const parameters = [
        parameterOf('base', 'ETH', pair, { node: 'feed', path: ['description'] }),
        parameterOf('first', 'coinbase', { node, path: ['sources', 0] }),
      ]
      expectSameEffect(withParameters(graph, parameters), node, { base: 'SOL', first: 'okx' })
    })

    it('keeps a typed input', () => {
      const { graph, node } = pack(templateFile('http-json-feed'), ['limits'])
      expectSameEffect(withParameters(graph, [parameterOf('price', '7', { node, path: ['$inputs', 'value'] })]), node, { price: '8' })
    })

    it('passes its value through two levels, under other names', () => {
      const inner = pack(templateForm('btc-usd-feed'), ['oracle'])
      const { graph, node } = pack(inner.graph, [inner.node], 'Outer')
      const swapped = [parameterOf('quote', 'BTC', { node, path: ['base'] }), parameterOf('base', 'USD', { node, path: ['quote'] })]
      expectSameEffect(withParameters(graph, swapped), node, { quote: 'SOL' })
      const once = unwrap(unpackBrick(withParameters(graph, swapped), node)).graph
      expectSameEffect(once, inner.node, { quote: 'SOL', base: 'EUR' })
    })

    it('prevents unpacking if it would be lost', () => {
      const { graph, node } = pack(templateForm('protocol-tvl'), ['defillama'])
      const inText = [parameterOf('version', '3', { node, path: ['protocol'], text: 'aave-v{{version}}' })]
      const many = Array.from({ length: 40 }, (_, at) => parameterOf(`p${at}`, 'x', { node: 'feed', path: [`k${at}`] }))
      for (const parameters of [inText, many])
        expect(unpackBrick(withParameters(graph, parameters), node)).toMatchObject({ ok: false, diagnostics: [{ code: 'bad_parameter' }] })
    })
  })

  it('refuses ports that would lose a wire, and a setting that differs from its parameter', () => {
    const graph = templateForm('http-json-feed')
    const bare = { id: 'custom:bare', version: 1, name: 'Bare', icon: 'box', help: '', inputs: [], outputs: [] }
    expect(packBrick(graph, new Set(SOURCE), bare)).toMatchObject({ ok: false, diagnostics: [{ code: 'bad_definition' }] })
    const nodes = graph.nodes.map((node) => (node.id === 'select' ? { ...node, config: { ...node.config, path: '$.ask' } } : node))
    expect(tryPack({ ...graph, nodes }, SOURCE)).toMatchObject({ ok: false, diagnostics: [{ code: 'parameter_mismatch' }] })
  })

  it('refuses to unpack an instance whose value would be lost', () => {
    const { graph, node } = pack(templateForm('http-json-feed'), SOURCE)
    const nodes = graph.nodes.map((one) => (one.id === node ? { ...one, config: { ...one.config, pth: '$.ask' } } : one))
    expect(unpackBrick({ ...graph, nodes }, node)).toMatchObject({ ok: false, diagnostics: [{ code: 'bad_parameter', path: 'pth' }] })
  })
})

describe('a brick file', () => {
  const { graph: workflow, definition, node } = pack(templateForm('http-json-feed'), SOURCE)
  const file = brickFile(definition)

  it('travels in a link', () => {
    const payload = encodeShare(file)
    expect(payload).toMatch(/^v4\./)
    expect(brickOfFile(unwrap(decodeShare(payload)).graph)).toEqual(definition)
  })

  it('is embedded once, and each instance has its own ids and values', () => {
    const first = addInstance(emptyGraph(), file, { x: 0, y: 0 })
    const { graph } = addInstance(first.graph, file, { x: 0, y: 200 })
    const nodes = graph.nodes.map((one, at) => ({ ...one, config: at === 0 ? {} : { path: '$.bid' } }))
    const selects = expandGraph({ ...graph, nodes }).graph.nodes.filter(({ brick }) => brick === 'json-select')
    expect(graph.meta.definitions).toHaveLength(1)
    expect(selects.map(({ id, config }) => [id, config.path])).toEqual([
      ['piece-select', '$.price'],
      ['piece_2-select', '$.bid'],
    ])
  })

  it('does not replace a different brick with the same id and version', () => {
    const other = brickFile({ ...definition, nodes: definition.nodes.map((one) => ({ ...one, disabled: true })) })
    const { graph, nodes } = adoptDefinitions(workflow, other)
    expect(nodes[0].brick).toBe('custom:piece-2')
    expect(bundleIdOf(graph)).toBe(bundleIdOf(workflow))
    expect(adoptDefinitions(graph, other).graph.meta.definitions).toHaveLength(2)
  })

  it('updates older instances, keeps their values, and drops the old definition', () => {
    const inside = graphOfDefinition(definition)
    const nodes = inside.nodes.map((one) => (one.id === 'fresh' ? { ...one, config: { ...one.config, maxAgeMs: 60_000 } } : one))
    const updated = updateInstances(workflow, brickFile(definitionOfGraph({ ...inside, nodes }, { ...definition, version: 2 })))
    expect(updated.meta.definitions.map(({ version }) => version)).toEqual([2])
    expect(updated.nodes.find(({ id }) => id === node).config).toEqual(workflow.nodes.find(({ id }) => id === node).config)
    expect(expandGraph(updated).graph.nodes.find(({ id }) => id === 'fresh').config.maxAgeMs).toBe(60_000)
  })
})
