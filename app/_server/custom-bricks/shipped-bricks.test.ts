import { readdirSync, readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import {
  brickOfFile,
  compile,
  dryCommittee,
  dryRun,
  type Graph,
  type GraphNode,
  graphOfDefinition,
  graphSchema,
  sampleData,
} from '@/engine/core'
import { catalogue } from '../catalogue'
import { readTemplateFile } from '../templates/template-files'
import { node as firstVersion, graphOf } from './custom-bricks.fixture'
import { readShippedBricks } from './shipped-bricks'

const shipped = await readShippedBricks()
const definitions = shipped.flatMap(({ file }) => brickOfFile(file) ?? [])

/** A shipped brick is placed in the version that its file has. */
function node(id: string, brick: string, config?: GraphNode['config']): GraphNode {
  const placed = firstVersion(id, brick, config)
  return { ...placed, version: definitions.find((definition) => definition.id === brick)?.version ?? placed.version }
}

async function payloadsOf(graph: Graph, httpOf = sampleData.httpOf) {
  const committee = { members: dryCommittee('shipped', 4), rosterSize: 1000, seed: 'shipped' }
  const { report } = await dryRun({ graph, catalogue, ...committee, ...sampleData, httpOf, tick: () => 0 })
  return report?.slots.map(({ payload }) => payload) ?? []
}

const feedOf = (source: GraphNode, feed: GraphNode['config'] = {}, trigger = node('trigger', 'manual')) =>
  graphOf([trigger, source, node('feed', 'custom:median-feed', feed)], ['trigger.run>source.run', 'source.value>feed.value'], definitions)

test('every file is valid, relies on no example, and explains its parameters', () => {
  expect(shipped.map(({ id }) => `${id.replace('custom:', '')}.json`)).toEqual(readdirSync('public/custom-bricks'))
  for (const definition of definitions) {
    const { diagnostics } = compile(graphOfDefinition(definition), catalogue)
    // Each row of a repeated brick enters its own key.
    const keySettings = definition.parameters.find(({ name }) => name === definition.repeat?.key)?.settings ?? []
    const missing = diagnostics.flatMap(({ code, node, path }) => (code === 'setting_missing' ? { node, path: [path] } : []))
    expect(missing).toEqual(keySettings)
    expect(definition.parameters.filter(({ help }) => !help)).toEqual([])
    expect(graphOfDefinition(definition).nodes).toEqual(definition.nodes)
  }
})

test.each(['custom:json-number', 'custom:mid-price'])('%s and Median feed write a demo price with their defaults', async (brick) => {
  const graph = feedOf(node('source', brick))
  expect(compile(graph, catalogue, { deploying: true }).diagnostics).toEqual([])
  const [payload = ''] = await payloadsOf(graph)
  expect(Number(`0x${payload.slice(10, 74)}`) / 1e8).toSatisfy((price) => price > 1000 && price < 10_000)
})

test.each([
  ['custom:json-number', { max: '1' }],
  ['custom:json-number', { timePath: '$.missing' }],
])('%s writes nothing with %j', async (brick, config) => {
  const graph = feedOf(node('source', brick, config))
  expect(compile(graph, catalogue).ok).toBe(true)
  expect(await payloadsOf(graph)).toEqual([])
})

test.each([
  [{ bid: '0.1', ask: '0.2' }, { maxSpread: '70' }, [15_000_000]],
  [{ bid: '100', ask: '102' }, {}, []],
  [{ bid: '100', ask: '99.9' }, {}, []],
  [{ price: '100' }, {}, []],
])('Mid price of %j with %j writes %j', async (ticker, config, written) => {
  const reply = { status: 200, headers: {}, body: JSON.stringify(ticker), receivedAtMs: sampleData.clock.nowMs() }
  const payloads = await payloadsOf(feedOf(node('source', 'custom:mid-price', config)), () => ({ request: async () => reply }))
  expect(payloads.map((payload) => Number(`0x${payload.slice(10, 74)}`))).toEqual(written)
})

test('the template of many feeds embeds Price feeds as it is shipped, and has a form', async () => {
  const { template, source } = (await readTemplateFile('price-feeds-demo')) ?? {}
  expect(source?.meta.definitions).toEqual(definitions.filter(({ id }) => id === 'custom:price-feeds'))
  expect(template?.packedGraph?.meta.parameters?.map(({ name }) => name)).toEqual(['pairs', 'threshold', 'heartbeatMs', 'chain'])
  expect(template?.parameters.map(({ name }) => name)).toEqual(['pairs', 'threshold', 'heartbeatMs', 'chain'])
})

test('ERC-20 balance asks for its token', () => {
  const { diagnostics } = compile(feedOf(node('source', 'custom:erc-20-balance')), catalogue)
  expect(diagnostics.filter(({ severity }) => severity === 'error')).toMatchObject([{ node: 'source', path: 'token' }])
})

test.each([
  ['http-json-feed', node('source', 'custom:json-number', { min: '100', max: '90000', unit: 'USD' }), { description: 'ETH / USD' }],
  [
    'stock-index',
    node('source', 'custom:json-number', {
      url: 'https://cdn-api.cboe.com/api/global/delayed_quotes/quotes/_SPX.json',
      path: '$.data.current_price',
      timePath: '$.data.last_trade_time',
      maxAgeMs: 432_000_000,
      min: '1000',
      max: '50000',
    }),
    { deviation: '0.25', heartbeatMs: 86_400_000, decimals: 2, description: 'S&P 500' },
  ],
  ['eth-usd-demo', undefined, { deviation: '0.1', heartbeatMs: 300_000 }],
])('%s takes three bricks, and writes the same value', async (slug, source, feed) => {
  const template = graphSchema.parse(JSON.parse(readFileSync(`public/templates/${slug}.json`, 'utf8')))
  const [trigger, oracle] = template.nodes
  if (!trigger || !oracle) throw new Error(`${slug} has too few bricks.`)
  const short = source
    ? feedOf(source, feed, trigger)
    : graphOf(
        [trigger, oracle, node('feed', 'custom:median-feed', feed)],
        ['trigger.run>oracle.run', 'oracle.price>feed.value'],
        definitions,
      )
  expect(template.nodes.length).toBeGreaterThan(short.nodes.length)
  const expected = await payloadsOf(template)
  expect(expected).toHaveLength(1)
  expect(await payloadsOf(short)).toEqual(expected)
})
