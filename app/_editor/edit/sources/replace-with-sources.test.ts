import { expect, test } from 'vitest'
import { bricks } from '@/bricks'
import { listChangedOutputs } from '@/engine/analysis/consequences/changed-outputs'
import { contentOf } from '@/engine/analysis/consequences/version'
import { dryCommittee } from '@/engine/analysis/dry-run/dry-committee'
import { dryRun } from '@/engine/analysis/dry-run/dry-run'
import { catalogueOf, compile, type Graph, type GraphNode, graphSchema, sampleKeysOf, updateParameters, withReusables } from '@/engine/core'
import { createSketch } from '@/engine/importers/sketch'
import { type ConfirmedSource, drawSource } from '@/engine/workflow/source'
import { compareInputs } from '@/engine/workflow/upgrade/compare-inputs'
import { hostsOfKey, keepSecret } from '../keep-secret'
import { replaceWithSources } from './replace-with-sources'

const catalogue = catalogueOf(bricks)
const NOW_MS = Date.parse('2026-11-20T14:00:00Z')
const value = { path: '$.price', as: 'decimal' } as const
const source = (host: string, confirmed: Partial<ConfirmedSource['confirmed']> = {}, path = ''): ConfirmedSource => ({
  request: { url: `https://${host}.example.com/${path}` },
  format: 'json',
  confirmed: { value, time: { paths: ['$.time'], format: 'ms' }, ...confirmed },
  guards: { maxAgeMs: 60_000, range: { min: '1', max: '9999' } },
})
const [A, B, C] = [source('a'), source('b'), source('c')]
const USD = { value: { ...value, unit: 'USD' } }

/** Draws a feed as release 0.3.0 did. `average` has other settings of its List, or is a formula to use instead. */
function oldFeed(sources = [A, B, C], average: GraphNode['config'] | string = {}): Graph {
  const { add, finish } = createSketch(catalogue)
  const run = add('interval').port('run')
  const inputs = Object.fromEntries(
    sources.map((each, at) => {
      const { value } = drawSource(add, run, each)
      return [`value${at + 1}`, each.confirmed.when ? add('when-present', {}, { value }).port('value') : value]
    }),
  )
  const list = { operation: 'median', convention: 'mean-of-two', minItems: 2, fillValues: 'keep' }
  const joined =
    typeof average === 'string'
      ? add(
          'formula',
          { expression: average, inputs: Object.fromEntries(Object.keys(inputs).map((name) => [name, 'decimal'])) },
          inputs,
        ).port('result')
      : add('list', { ...list, ...average }, { value: add('merge', { give: 'list', count: sources.length }, inputs).port('value') }).port(
          'value',
        )
  const gate = add('deviation', {}, { value: add('median', {}, { value: joined }).port('value') })
  add('feed-write', {}, { value: gate.port('value'), run: gate.port('pass') })
  return finish('Gold')
}

function withBrick(
  graph: Graph,
  brick: string,
  version: number,
  config: GraphNode['config'],
  [node, port, input]: [string, string, string],
): Graph {
  const nodes = [...graph.nodes, { id: 'extra', brick, version, config, position: { x: 560, y: 900 } }]
  return { ...graph, nodes, wires: [...graph.wires, { from: { node, port }, to: { node: 'extra', port: input } }] }
}

function packed({ nodes, wires, ...graph }: Graph): Graph {
  const definition = {
    id: 'custom:gold',
    version: 1,
    name: 'Gold',
    icon: '',
    help: '',
    parameters: [],
    inputs: [],
    outputs: [],
    targets: {},
  }
  const instance = { id: 'gold', brick: definition.id, version: 1, config: {}, position: { x: 0, y: 0 } }
  return withReusables({ ...graph, nodes: [instance], wires: [] }, { definitions: [{ ...definition, nodes, wires }] })
}

const warningOf = (graph: Graph) => compile(graph, catalogue).diagnostics.find(({ code }) => code === 'sources_not_compared')

function fixed(graph: Graph): Graph {
  const { fix, message } = warningOf(graph) ?? {}
  if (fix?.kind !== 'use-sources') throw new Error(message ?? 'There is no warning.')
  return graphSchema.parse(replaceWithSources(graph, fix)?.graph)
}

/** Whether a brick after the agreement, such as Dedupe, can still use the keys that it has stored. */
function keepsKeys(...graphs: [Graph, Graph]): boolean | undefined {
  const [was, now] = graphs.map(contentOf)
  const gate = was?.plan.steps.find(({ brick }) => brick === 'deviation')
  return was && now && gate && compareInputs(was, now)(gate, gate, 'value')
}

/** Returns the values on which a run agrees. A host without a price answers 404. */
async function agreedOn(graph: Graph, prices: Record<string, number>) {
  const request = async ({ url }: { url: string }) => {
    const price = prices[url.charAt('https://'.length)]
    const body = JSON.stringify({ price, time: NOW_MS, state: 'open', parts: [Number(price) - 5, 5] })
    return { status: price ? 200 : 404, headers: {}, body, receivedAtMs: NOW_MS }
  }
  const committee = { members: dryCommittee('test', 1), rosterSize: 100, seed: 'test' }
  const { agreed } = await dryRun({
    graph,
    catalogue,
    ...committee,
    httpOf: () => ({ request }),
    clock: { nowMs: () => NOW_MS },
    tick: () => 0,
  })
  return Object.values(agreed).map((outputs) => outputs.value)
}

test.each<[string, Graph]>([
  ['a unit in one source', oldFeed([A, source('b', USD), C])],
  ['a unit in all sources', oldFeed(['a', 'b', 'c'].map((host) => source(host, USD)))],
  ['a condition', oldFeed([A, source('b', { when: { '$.state': 'open' } }), C])],
  ['a sum of rows', oldFeed([A, source('b', { value: { ...value, path: '$.parts[*]' }, rows: { take: 'all', changes: 'any' } }), C])],
  ['a formula', oldFeed([A, B, C], 'median([value1, value2, value3])')],
  ['the mean of two', oldFeed([A, C], '(value1 + value2) / 2')],
  ['a custom brick', packed(oldFeed())],
])('with %s, the fix keeps the value, the feed and the later bricks, and refuses a contradiction', async (_, before) => {
  const after = fixed(before)
  const [was, now] = [compile(before, catalogue), compile(after, catalogue)]
  expect([now.diagnostics, after.nodes.length]).toEqual([[], 5])
  // A settlement has all that a graph contributes to its feed’s address: the brick’s id, the decimals and the description.
  expect(now.compiled?.settlements).toEqual(was.compiled?.settlements)
  expect(now.compiled?.plan.steps.slice(-2)).toEqual(was.compiled?.plan.steps.slice(-2))
  expect(keepsKeys(before, after)).toBe(true)
  expect(Math.max(...after.nodes.map(({ position }) => position.x))).toBeLessThan(1100)
  for (const graph of [before, after]) expect(await agreedOn(graph, { a: 2650, b: 2651, c: 2652 })).toEqual(['2651'])
  expect(await agreedOn(after, { a: 2650, c: 9000 })).toEqual([])
})

test('stored keys survive another order or URL of the sources, but not another field or computation', () => {
  const bid = source('b', { value: { ...value, path: '$.bid' } })
  const now = fixed(oldFeed([A, bid]))
  const earlier = [fixed(oldFeed([bid, C])), fixed(oldFeed([A, B])), oldFeed([A, bid], { operation: 'sum' })]
  expect(earlier.map((was) => keepsKeys(was, now))).toEqual([true, false, false])
})

test.each<[ConfirmedSource, string[]]>([
  [{ ...B, guards: { maxAgeMs: 30_000, range: { min: '2', max: '5000' } } }, []],
  [
    { ...B, guards: { range: { min: '0.5', max: '9999' } } },
    ['The max age of “b.example.com” is raised or removed.', 'The range of “b.example.com” is widened or removed.'],
  ],
  [source('b', {}, 'silver'), ['The source “b.example.com” is requested or read differently.']],
  [source('d'), ['The source “b.example.com” is removed.']],
])('the deploy sheet names a later change of an entry, unless it is harmless (%#)', (changed, causes) => {
  const [was, now] = [oldFeed(), oldFeed([changed, C, A])].map(fixed).map(contentOf)
  expect(was && now && listChangedOutputs({ was, now }, [], new Map()).map(({ cause }) => cause)).toEqual(causes)
})

test('parameters and samples move into the entries', () => {
  const url = { node: 'http-fetch-2', path: ['url'], text: 'https://b.example.com/{{metal}}' }
  const before = updateParameters(oldFeed(), [
    { name: 'metal', label: 'Metal', type: 'text', default: 'gold', settings: [url] },
    { name: 'least', label: 'Least', type: 'number', default: 2, settings: [{ node: 'list', path: ['minItems'] }] },
  ])
  const after = fixed({ ...before, meta: { ...before.meta, samples: { 'json-select': 'a', 'json-select-3': 'c' } } })
  expect(compile(after, catalogue).diagnostics).toEqual([])
  expect(after.meta.parameters?.[0]?.settings).toEqual([{ ...url, node: 'sources', path: ['sources', 1, 'request', 'url'] }])
  expect(after.nodes.flatMap(sampleKeysOf).map((key) => after.meta.samples?.[key])).toEqual(['a', undefined, 'c'])
})

test('only a range that its sample would propose again is marked as proposed', () => {
  const range = { min: '16', max: '400' }
  const before = oldFeed([{ ...A, guards: { range } }, B, { ...C, request: { url: 'https://other.example/gold' }, guards: { range } }])
  const sample = JSON.stringify({ price: 80, time: Date.now() })
  const after = fixed({ ...before, meta: { ...before.meta, samples: { 'json-select': sample, 'json-select-2': sample } } })
  const guards = [{ proposedRange: range }, B.guards, { range }]
  expect(after.nodes.at(-1)).toMatchObject({ version: 3, config: { isPrice: true, sources: guards.map((guards) => ({ guards })) } })
})

test('a request that another reader needs is kept', () => {
  const after = fixed(withBrick(oldFeed(), 'json-select', 5, { path: '$.state', as: 'text' }, ['http-fetch', 'body', 'json']))
  expect(after.nodes.map(({ id }) => id).join(' ')).toBe('interval http-fetch median deviation feed-write extra sources')
})

test.each<[string, Graph]>([
  ['takes their median instead', oldFeed([A, B, C], { operation: 'mean' })],
  ['what “list” does', oldFeed([A, B, C], { minValue: '5' })],
  ['what “formula” does', oldFeed([A, B], '2 * median([value1, value2])')],
  ['what “http-fetch-2” does', oldFeed([A, { ...B, request: { ...B.request, onFailure: 'value', fallback: '{}' } }])],
  ['also use “bound”', withBrick(oldFeed(), 'median', 1, {}, ['bound', 'value', 'value'])],
])('without an exact conversion, the warning has no fix and says: %s', (reason, graph) => {
  expect([warningOf(graph)?.message, warningOf(graph)?.fix]).toEqual([expect.stringContaining(reason), undefined])
})

test.each<[string, Graph]>([
  [
    'the mean of three cities',
    oldFeed(
      ['berlin', 'paris', 'rome'].map((city) => source('a', {}, city)),
      { operation: 'mean' },
    ),
  ],
  ['their median', oldFeed(['berlin', 'paris', 'rome'].map((city) => source('a', {}, `?city=${city}`)))],
  ['a sum', oldFeed([A, B, C], { operation: 'sum' })],
  ['values that are compared', withBrick(oldFeed(), 'list', 2, { operation: 'deviation' }, ['merge', 'value', 'value'])],
])('there is no warning for %s', (_, graph) => expect(warningOf(graph)).toBeUndefined())

test('the key of an entry becomes a secret for its host alone, and plain http is reported at that entry', () => {
  const graph = fixed(oldFeed([A, { ...B, request: { url: 'http://b.example.com/?apikey=open-sesame' } }, C]))
  const fix = compile(graph, catalogue).diagnostics.find(({ code }) => code === 'plain_key')?.fix
  if (fix?.kind !== 'keep-secret') throw new Error('The key was not found.')
  expect(hostsOfKey(graph, fix, catalogue)).toEqual(['b.example.com'])
  const kept = keepSecret(graph, fix)?.graph ?? graph
  expect(JSON.stringify(kept)).toContain('?apikey={secret:API_KEY_2}"')
  expect(compile(kept, catalogue).diagnostics).toContainEqual(
    expect.objectContaining({ code: 'secret_over_http', path: 'sources.1.request.url' }),
  )
})
