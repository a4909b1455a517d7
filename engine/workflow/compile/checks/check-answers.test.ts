import { describe, expect, it } from 'vitest'
import { bricks } from '../../../../bricks'
import contractWrite from '../../../../bricks/contract-write/example.json'
import example from '../../../../bricks/request/example.json'
import anyApiTemplate from '../../../../public/templates/any-api-request.json'
import { type Graph, graphSchema } from '../../graph/graph'
import { compile } from '../compile'
import { catalogueOf } from '../resolve'
import { fittingTargets } from './check-targets'

const catalogue = catalogueOf(bricks)
const functions = graphSchema.parse(example)
const anyApi = graphSchema.parse(anyApiTemplate)
const LOCAL = 'eip155:31337'
const OPERATOR = String(anyApi.nodes[0]?.config.operator)
const REQUEST_WIRE = { from: { node: 'trigger', port: 'request' }, to: { node: 'answer', port: 'request' } }

const problems = (graph: Graph, deploying = true) => compile(graph, catalogue, { deploying }).diagnostics
const only = (graph: Graph, ...ids: string[]): Graph => ({
  ...graph,
  nodes: graph.nodes.filter(({ id }) => ids.includes(id)),
  wires: graph.wires.filter(({ from, to }) => ids.includes(from.node) && ids.includes(to.node)),
})
const changed = (graph: Graph, id: string, change: Partial<Graph['nodes'][number]>): Graph => ({
  ...graph,
  nodes: graph.nodes.map((node) => (node.id === id ? { ...node, ...change } : node)),
})
const withTarget = (graph: Graph, node: string, chain: string, contract: string): Graph => ({
  ...graph,
  meta: { ...graph.meta, targets: { [node]: [{ chain, contract }] } },
})

describe('a request trigger and its Answer', () => {
  it('put the watched contract into the bundle', () => {
    const answers = [functions, anyApi].map((graph) => compile(graph, catalogue).compiled?.settlements[0]?.answer)
    expect(answers).toEqual([
      { chain: LOCAL, protocol: 'functions', contract: 'requests' },
      { chain: LOCAL, protocol: 'any-api', contract: OPERATOR },
    ])
  })

  it('need an Answer before deploying, which one click adds', () => {
    const fix = { kind: 'add-node', brick: 'answer', config: { protocol: 'any-api' }, inputs: { request: { node: 'trigger' } } }
    expect(problems(only(anyApi, 'trigger'))).toMatchObject([{ code: 'answer_missing', severity: 'error', fix }])
    expect(problems(only(anyApi, 'trigger'), false)).toMatchObject([{ code: 'answer_missing', severity: 'warning' }])
  })

  it('need a request', () => {
    const alone = changed(only(functions, 'answer'), 'answer', { config: { protocol: 'vrf' } })
    expect(problems(alone).map(({ code, fix }) => [code, fix])).toEqual([['answer_without_request', undefined]])
    const manual = { id: 'trigger', brick: 'manual', version: 1, config: {}, position: { x: 0, y: 0 } }
    expect(problems({ ...alone, nodes: [manual, ...alone.nodes] })).toMatchObject([{ fix: { kind: 'remove-node', node: 'answer' } }])
  })

  it('allow one Answer only', () => {
    const nodes = only(functions, 'answer').nodes.map((node) => ({ ...node, id: 'second' }))
    const wires = functions.wires.filter(({ to }) => to.node === 'answer').map((wire) => ({ ...wire, to: { ...wire.to, node: 'second' } }))
    const twice = { ...functions, nodes: [...functions.nodes, ...nodes], wires: [...functions.wires, ...wires] }
    expect(problems(twice)).toMatchObject([{ code: 'several_answers', fix: { kind: 'remove-node', node: 'second' } }])
  })

  it('need the same protocol', () => {
    const graph = changed(only(anyApi, 'trigger', 'answer'), 'answer', { config: {} })
    expect(problems(graph)).toMatchObject([{ code: 'answer_protocol', fix: { kind: 'set-config', path: 'protocol', value: 'any-api' } }])
  })

  it('need the request to come directly from the trigger', () => {
    const wires = functions.wires.filter(({ to }) => to.port !== 'request')
    const expected = [{ code: 'request_unwired', fix: { kind: 'add-wire', ...REQUEST_WIRE } }]
    expect(problems({ ...functions, wires })).toMatchObject(expected)
    const via = { id: 'via', brick: 'on-failure', version: 1, config: {}, position: { x: 0, y: 0 } }
    const end = { node: 'via', port: 'value' }
    const detour = [...wires, { ...REQUEST_WIRE, to: end }, { ...REQUEST_WIRE, from: end }]
    expect(problems({ ...functions, nodes: [...functions.nodes, via], wires: detour })).toMatchObject(expected)
  })

  it('report only the trigger while its settings are invalid', () => {
    const graph = changed(anyApi, 'trigger', { config: { protocol: 'any-api', jobId: 'x' } })
    expect(problems(graph)).toMatchObject([{ node: 'trigger', code: 'bad_config' }])
  })
})

describe('the target of an Answer', () => {
  it('is the watched contract, and that is no loop', () => {
    expect(problems(withTarget(functions, 'answer', LOCAL, 'requests'))).toEqual([])
    expect(problems(withTarget(anyApi, 'answer', LOCAL, `0x${OPERATOR.slice(2).toUpperCase()}`))).toEqual([])
  })

  it.each([
    [LOCAL, 'randomness'],
    [LOCAL, OPERATOR],
    ['eip155:1', 'requests'],
  ])('is not %s %s', (chain, contract) => {
    expect(problems(withTarget(functions, 'answer', chain, contract))).toMatchObject([{ code: 'target_unfit' }])
  })

  it('is used once', () => {
    const answer = { chain: LOCAL, contract: 'requests' }
    expect(fittingTargets({ answer: [answer, answer] }, [{ node: 'answer', answer }])).toEqual({ answer: [answer] })
    expect(fittingTargets({ answer: [] }, [{ node: 'answer', answer }])).toEqual({})
  })

  it.each(['requests', 'randomness'])('%s fits no other brick', (contract) => {
    const graph = graphSchema.parse(contractWrite)
    const write = graph.nodes.find(({ brick }) => brick === 'contract-write')?.id ?? ''
    expect(problems(withTarget(graph, write, LOCAL, contract))).toMatchObject([{ message: expect.stringContaining('only an Answer') }])
  })
})
