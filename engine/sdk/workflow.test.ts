import { expect, test } from 'vitest'
import { parseGraph } from '../workflow/graph/parse-graph'
import { freshNumberFile } from './graphs.fixture'
import { bricks, customBrick, workflow } from './index'

function start() {
  const flow = workflow('Test')
  const trigger = flow.add('trigger', bricks.manual.v1())
  return { flow, trigger, oracle: flow.add('oracle', bricks.priceOracle.v2({ pair: 'BTC/USD', via: undefined }, { run: trigger.run })) }
}

test('a workflow is a graph file in the oldest format, with the versions and settings that the program states', () => {
  const graph = JSON.parse(JSON.stringify(start().flow))
  expect(parseGraph(graph)).toEqual({ ok: true, graph })
  expect(graph.format).toBe('phat.graph/4')
  expect(graph.nodes[1]).toEqual({
    id: 'oracle',
    brick: 'price-oracle',
    version: 2,
    config: { pair: 'BTC/USD' },
    position: { x: 272, y: 0 },
  })
  expect(graph.wires).toEqual([{ from: { node: 'trigger', port: 'run' }, to: { node: 'oracle', port: 'run' } }])
})

test('bricks are placed after their sources, and never on another brick', () => {
  const { flow, trigger, oracle } = start()
  flow.add('fixed', bricks.stop.v1(), { position: { x: 272, y: 200 } })
  const other = flow.add('other', bricks.priceOracle.v3({}, { run: trigger.run }))
  flow.add('either', bricks.fallback.v1({}, { value1: oracle.price, value2: other.price }))
  expect(flow.toJSON().nodes.map(({ position: { x, y } }) => [x, y])).toEqual([
    [0, 0],
    [272, 0],
    [272, 200],
    [272, 424],
    [544, 0],
  ])
})

test('changing the settings or the graph afterwards does not change the workflow', () => {
  const flow = workflow('Test')
  const headers = { accept: 'a' }
  flow.add('api', bricks.httpFetch.v3({ headers }))
  headers.accept = 'b'
  flow.toJSON().nodes.pop()
  expect(flow.toJSON().nodes[0].config).toEqual({ headers: { accept: 'a' } })
})

test('a parameter takes its setting’s value as its default, or writes its own', () => {
  const { flow } = start()
  flow.addParameter('pair', { label: 'Pair', type: 'text', settings: [{ node: 'oracle', path: ['pair'] }] })
  flow.addParameter('retries', { label: 'Retries', type: 'number', default: 2, settings: [{ node: 'oracle', path: ['retries'] }] })
  const { format, nodes, meta } = flow.toJSON()
  expect([format, meta.parameters[0].default, nodes[1].config]).toEqual(['phat.graph/4', 'BTC/USD', { pair: 'BTC/USD', retries: 2 }])
})

test('instances share a definition, and another content under the same id gets its own', () => {
  const flow = workflow('Test')
  for (const [at, file] of [freshNumberFile(), freshNumberFile(), freshNumberFile(1000)].entries()) flow.add(`n${at}`, customBrick(file)())
  expect(flow.toJSON().nodes.map(({ brick }) => brick)).toEqual(['custom:fresh-number', 'custom:fresh-number', 'custom:fresh-number-2'])
  expect(flow.toJSON().meta.definitions).toHaveLength(2)
})

test('mistakes that would be lost in a graph are refused at once, and leave the workflow unchanged', () => {
  const { flow, oracle } = start()
  const before = flow.toJSON()
  const pair = { label: 'Pair', type: 'text', settings: [{ node: 'oracle', path: ['pair'] }] }
  expect(() => flow.add('oracle', bricks.manual.v1())).toThrow('already has a brick “oracle”')
  expect(() => flow.add('a b', bricks.manual.v1())).toThrow('not a valid brick id')
  expect(() => flow.add('a', bricks.manual.v1)).toThrow('needs a brick with its settings')
  expect(() => flow.add('a', bricks.median.v1({}, { value: oracle }))).toThrow('must be an output')
  expect(() => flow.add('a', bricks.median.v1({}, { value: 0.1 }))).toThrow('a value as text')
  expect(() => flow.add('a', bricks.median.v1({}, { value: start().oracle.price }))).toThrow('comes from another workflow')
  expect(() => flow.setTargets('feed', [])).toThrow('no brick “feed”')
  expect(() => flow.addParameter('pair', { ...pair, settings: [{ node: 'gone', path: ['pair'] }] })).toThrow('no brick “gone”')
  expect(() => flow.addParameter('pair', { ...pair, default: 1 })).toThrow('must be text')
  const custom = workflow('Custom')
  custom.add('out', customBrick(freshNumberFile())())
  expect(() => custom.setTargets('out', [])).toThrow(/is a custom brick.*out-/)
  expect(() => customBrick(before)).toThrow('not a brick file')
  expect(() => customBrick('brick.json')).toThrow('takes the parsed JSON')
  expect(flow.toJSON()).toEqual(before)
})
