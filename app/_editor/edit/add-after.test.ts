import { describe, expect, it } from 'vitest'
import { brickLayoutOf } from '@/app/_graph/brick-layout'
import { bricks } from '@/bricks'
import { catalogueOf, compile, emptyGraph, type Graph, newestBrick } from '@/engine/core'
import { addAfter, wiresToNext } from './add-after'
import { nextPort, placeBeside } from './layout/place-next'
import { addNode, spliceNode } from './nodes'
import { bricksBetween } from './splice'

const catalogue = catalogueOf(bricks)
const brickOf = (id: string) => {
  const brick = newestBrick(catalogue, id)
  if (!brick) throw new Error(id)
  return brick
}
const drawn = (graph: Graph) => ({ graph, catalogue, views: compile(graph, catalogue).nodes })

/** Bricks added one after another, as by mouse. */
function road(...ids: string[]): Graph {
  let graph = emptyGraph()
  let last: string | undefined
  for (const id of ids) {
    const brick = brickOf(id)
    const place = last === undefined ? { x: 0, y: 0 } : placeBeside(graph, catalogue, last, brick)
    const added: { graph: Graph; id: string } =
      last === undefined ? addNode(graph, brick, place) : addAfter(drawn(graph), { node: last }, brick, place)
    graph = added.graph
    last = added.id
  }
  return graph
}
const wiresTo = (graph: Graph, id: string) =>
  graph.wires.flatMap(({ from, to }) => (to.node === id ? [`${from.node}.${from.port} → ${to.port}`] : []))

it('gives Safe calls a list to pay, and a message after it the summary', () => {
  const graph = road('manual', 'http-fetch', 'identical', 'safe-calls', 'notify')
  expect([wiresTo(graph, 'safe-calls'), wiresTo(graph, 'notify')]).toEqual([
    ['identical.value → items'],
    ['safe-calls.summary → value', 'safe-calls.delivered → run'],
  ])
  expect(graph.nodes.slice(-2).map(({ config }) => config)).toMatchObject([{ forEach: true }, { message: '{{value}}' }])
})

describe('a workflow that answers requests', () => {
  it('reads the arguments, and gives Answer both the value and the request', () => {
    const graph = road('request', 'json-select', 'answer')
    expect(wiresTo(graph, 'json-select')).toEqual(['request.args → json'])
    expect(wiresTo(graph, 'answer')).toEqual(['json-select.value → response', 'request.request → request'])
    expect(wiresTo(road('request', 'http-fetch'), 'http-fetch')).toEqual(['request.run → run'])
  })

  it('sets Answer to the trigger’s protocol', () => {
    const graph = road('random-request', 'answer')
    expect(wiresTo(graph, 'answer')).toEqual(['random-request.request → request'])
    expect(compile(graph, catalogue).ok).toBe(true)
  })
})

describe('the next brick', () => {
  it.each([
    // A formula’s output is called “result”.
    [['cron', 'price-oracle', 'formula', 'median'], ['formula.result → value']],
    [
      ['cron', 'price-oracle', 'median', 'hysteresis', 'notify'],
      ['median.value → value', 'hysteresis.turnedOn → run'],
    ],
    [
      ['cron', 'price-oracle', 'median', 'hysteresis', 'feed-write'],
      ['median.value → value', 'hysteresis.turnedOn → run'],
    ],
    [
      ['cron', 'price-oracle', 'median', 'deviation', 'feed-write'],
      ['deviation.value → value', 'deviation.pass → run'],
    ],
    [
      ['cron', 'price-oracle', 'median', 'condition', 'notify'],
      ['median.value → value', 'condition.true → run'],
    ],
    [
      ['cron', 'price-oracle', 'median', 'hysteresis', 'rate-limit', 'notify'],
      ['rate-limit.value → value', 'rate-limit.pass → run'],
    ],
    [['cron', 'price-oracle', 'median', 'counter', 'notify'], ['counter.value → value']],
    [['cron', 'price-oracle', 'on-failure', 'median'], ['on-failure.value → value']],
    [['cron', 'price-oracle', 'on-failure', 'notify'], ['on-failure.failure → value']],
    // A second source is started as the first was, and takes nothing from it.
    [['cron', 'price-oracle', 'http-fetch'], ['cron.run → run']],
    [['cron', 'http-fetch', 'json-select'], ['http-fetch.body → json']],
    [['cron', 'http-fetch', 'regex-extract'], ['http-fetch.text → value']],
    [['cron', 'http-fetch', 'csv'], ['http-fetch.text → value']],
    [['cron', 'http-fetch', 'xml'], ['http-fetch.text → value']],
    [['webhook', 'json-select'], ['webhook.payload → json']],
    [['cron', 'evm-read'], ['cron.run → run']],
  ])('of %j takes %j', (ids, wires) => {
    expect(wiresTo(road(...ids), ids.at(-1) ?? '')).toEqual(wires)
  })

  it('never takes a number that only tells how the fetch went: the compiler says what belongs between', () => {
    const graph = road('cron', 'http-fetch', 'formula')
    expect(wiresTo(graph, 'formula')).toEqual(['http-fetch.body → value'])
    expect(compile(graph, catalogue).diagnostics.find(({ code }) => code === 'type_mismatch')?.fix).toMatchObject({ brick: 'json-select' })
  })

  it('takes what somebody has drawn, with the value that belongs to a signal', () => {
    const before = drawn(road('cron', 'price-oracle', 'median', 'hysteresis'))
    const notify = brickOf('notify')
    expect(wiresToNext(before, { node: 'hysteresis', port: 'turnedOff' }, notify)).toEqual([
      { from: { node: 'median', port: 'value' }, port: 'value' },
      { from: { node: 'hysteresis', port: 'turnedOff' }, port: 'run' },
    ])
    expect(wiresToNext(before, { node: 'hysteresis', port: 'on' }, notify)).toEqual([
      { from: { node: 'hysteresis', port: 'on' }, port: 'value' },
    ])
  })

  it('stands right of a value and below a signal', () => {
    const graph = road('cron', 'price-oracle', 'median', 'hysteresis')
    const views = compile(graph, catalogue).nodes
    const portOf = (id: string) => {
      const node = graph.nodes.find((one) => one.id === id)
      return node && nextPort(brickOf(id), brickLayoutOf(node, brickOf(id), views[id], { inputs: [], outputs: [] }, false))
    }
    expect(portOf('cron')).toMatchObject({ id: 'run', side: 'bottom' })
    expect(portOf('median')).toMatchObject({ id: 'value', side: 'right' })
    expect(portOf('hysteresis')).toMatchObject({ id: 'turnedOn', side: 'bottom' })
  })
})

it.each([
  ['hysteresis', ['median.value → value', 'hysteresis.turnedOn → run'], { upper: '3000', lower: '2900' }],
  ['deviation', ['deviation.value → value', 'deviation.pass → run'], {}],
])('%s put before a write decides whether it writes', (id, wires, settings) => {
  const graph = road('cron', 'price-oracle', 'median', 'feed-write')
  const wire = graph.wires.find(({ to }) => to.node === 'feed-write')
  if (!wire) throw new Error('The write has a wire.')
  const found = bricksBetween(bricks, wire, drawn(graph).views).find(({ brick }) => brick.id === id)
  const spliced = found && spliceNode(graph, found.brick, wire.to, found.through, settings).graph
  expect(spliced && wiresTo(spliced, 'feed-write').sort()).toEqual(wires.sort())
  expect(spliced && compile(spliced, catalogue, { deploying: true }).diagnostics).toEqual([])
})

it.each([
  ['http-fetch', 'csv'],
  ['storage-read', 'xml'],
])('switches %s to text when %s is added after it', (source, reader) => {
  const graph = road('cron', source, reader)
  expect(graph.nodes[1]?.config.expect).toBe('text')
  expect(drawn(graph).views[reader]?.inputs.value?.wired).toBe('text')
})

describe('a brick after a write', () => {
  const graph = road('manual', 'contract-write')
  const [, write] = graph.nodes
  const portsTo = (port?: string) =>
    wiresToNext(drawn(graph), { node: write.id, ...(port && { port }) }, brickOf('http-send')).map(({ from }) => from.port)

  it('gets the value that goes with its result', () => {
    expect(portsTo()).toEqual(['transaction', 'delivered'])
    expect(portsTo('failed')).toEqual(['reason', 'failed'])
    expect(portsTo('reason')).toEqual(['reason'])
  })

  it('makes the write’s card show those values, which it otherwise leaves out', () => {
    const outputsWith = (outputs: string[]) =>
      brickLayoutOf(write, brickOf('contract-write'), drawn(graph).views[write.id], { inputs: [], outputs }, false)
        .ports.filter(({ side }) => side === 'right' || side === 'bottom')
        .map(({ id }) => id)
    expect(outputsWith([])).toEqual(['delivered', 'failed'])
    expect(outputsWith(['delivered'])).toEqual(['transaction', 'reason', 'delivered', 'failed'])
  })
})
