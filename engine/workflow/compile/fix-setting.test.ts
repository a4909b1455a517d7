import { describe, expect, it, test } from 'vitest'
import { bricks } from '../../../bricks'
import { type Graph, graphSchema } from '../graph/graph'
import { compile } from './compile'
import { catalogueOf } from './resolve'

const catalogue = catalogueOf(bricks)
type Config = Graph['nodes'][number]['config']

/** A manual trigger, and bricks wired one after the other by the ports named. */
const chain = (...parts: { brick: string; config?: Config; by?: string }[]): Graph =>
  graphSchema.parse({
    format: 'phat.graph/1',
    name: 'Settings',
    nodes: [{ brick: 'manual', config: {} }, ...parts].map(({ brick, config = {} }, at) => ({
      id: brick,
      brick,
      version: 1,
      config,
      position: { x: 240 * at, y: 0 },
    })),
    wires: parts.map(({ brick, by = 'run>run' }, at) => {
      const [from, to] = by.split('>')
      return { from: { node: at === 0 ? 'manual' : parts[at - 1]?.brick, port: from }, to: { node: brick, port: to } }
    }),
    meta: {},
  })

const alone = (brick: string, config: Config) =>
  compile(chain({ brick, config }), catalogue).diagnostics.filter(({ severity, node }) => severity === 'error' && node === brick)
const select = (path: string) =>
  compile(
    chain({ brick: 'http-fetch', config: { url: 'https://a.example.com/v' } }, { brick: 'json-select', config: { path }, by: 'body>json' }),
    catalogue,
  ).diagnostics.filter(({ code }) => code === 'bad_path')

test('a refused path shows the right one, and one click takes it', () => {
  expect(select('RAW,ETH,USD,VOLUME24HOUR')).toMatchObject([
    {
      message: expect.stringMatching(/Did you mean \$\.RAW\.ETH\.USD\.VOLUME24HOUR\?\n/),
      fix: {
        kind: 'set-config',
        title: 'Use $.RAW.ETH.USD.VOLUME24HOUR',
        node: 'json-select',
        path: 'path',
        value: '$.RAW.ETH.USD.VOLUME24HOUR',
      },
    },
  ])
  expect(select('$.a b c[')[0]).not.toHaveProperty('fix.value', '$.a b c[')
})

describe('a setting that its schema refuses', () => {
  it.each<[string, Config, string, unknown]>([
    ['interval', { everyMs: '5m' }, 'everyMs', 300_000],
    ['interval', { everyMs: '5 minutes' }, 'everyMs', 300_000],
    ['interval', { anchor: '2026-01-01' }, 'anchor', '2026-01-01T00:00:00Z'],
    ['interval', { anchor: '09:00' }, 'anchor', '2026-01-01T09:00:00Z'],
    ['deviation', { percent: '0,5' }, 'percent', '0.5'],
    ['deviation', { percent: '5%' }, 'percent', '5'],
    ['deviation', { percent: 0.5 }, 'percent', '0.5'],
    ['round', { digits: '２' }, 'digits', 2],
    ['round', { rounding: 'half_even' }, 'rounding', 'half-even'],
    ['price-oracle', { pair: 'eth-usd' }, 'pair', 'ETH/USD'],
    ['price-oracle', { sources: ['coinbase', 'Kraken', 'okx'] }, 'sources.1', 'kraken'],
    ['http-fetch', { url: 'api.example.com/v1' }, 'url', 'https://api.example.com/v1'],
    ['evm-read', { chain: '1' }, 'chain', 'eip155:1'],
    ['evm-read', { contract: 'ab'.repeat(20) }, 'contract', `0x${'ab'.repeat(20)}`],
    ['script', { inputs: { a: 'string' } }, 'inputs.a', 'text'],
    ['script', { output: 'number[]' }, 'output', 'list<decimal>'],
  ])('%s with %j', (brick, config, path, value) => {
    const found = alone(brick, config).find((one) => one.path === path)
    expect(found).toMatchObject({
      code: 'bad_config',
      fix: { kind: 'set-config', path, value },
      message: expect.stringContaining('Did you mean'),
    })
  })
  it('has both readings on offer where only the owner knows which is meant', () => {
    const [found] = alone('deviation', { percent: '1,000' })
    expect(found).toMatchObject({
      message: expect.stringContaining('Did you mean 1000 or 1?'),
      choices: [{ value: '1000' }, { value: '1' }],
    })
    expect(found).not.toHaveProperty('fix')
  })
  it('is offered nothing that would be refused as well', () => {
    expect(alone('round', { digits: '1e18' })[0]).not.toHaveProperty('fix')
    expect(alone('price-oracle', { pair: '???' })[0]).not.toHaveProperty('fix')
  })
})

test('an entry of a table and a value for failures are read as the type they stand for', () => {
  const lookup = { brick: 'lookup', config: { as: 'decimal', table: { 'a.b': '0,5' } }, by: 'value>value' }
  const { diagnostics } = compile(
    chain(
      { brick: 'http-fetch', config: { url: 'https://a.example.com/v', onFailure: 'value', fallback: "{'a':1}" } },
      { brick: 'json-select', config: { as: 'text' }, by: 'body>json' },
      lookup,
    ),
    catalogue,
  )
  expect(diagnostics.find(({ code }) => code === 'bad_value')).toMatchObject({
    path: 'table.a.b',
    fix: { path: 'table.a.b', value: '0.5' },
  })
})

test('of several signatures the owner chooses', () => {
  const signature = 'a9059cbb: transfer(address to)\n23b872dd: setPrice(uint256 price)'
  const [found] = alone('contract-write', { signature })
  expect(found).toMatchObject({
    message: expect.stringMatching(/Did you mean transfer\(address to\) or setPrice\(uint256 price\)\?$/),
    choices: [{ value: 'transfer(address to)' }, { value: 'setPrice(uint256 price)' }],
  })
})

test('a signature pasted from a source is mended, and says nothing against the wires behind it', () => {
  const signature = 'function setPrice(uint256 price) external {'
  const graph = chain(
    { brick: 'price-oracle' },
    { brick: 'median', by: 'price>value' },
    { brick: 'contract-write', config: { signature }, by: 'value>price' },
  )
  const found = compile(graph, catalogue).diagnostics.filter(({ node, severity }) => node === 'contract-write' && severity === 'error')
  expect(found).toMatchObject([{ code: 'bad_signature', path: 'signature', fix: { value: 'setPrice(uint256 price)' } }])
})

test('a signature that cannot be read says nothing against what follows from its type', () => {
  const read = { brick: 'evm-read', config: { mode: 'call', contract: `0x${'12'.repeat(20)}`, function: 'price()' } }
  const graph = chain(read, { brick: 'identical', by: 'value>value' }, { brick: 'feed-write', by: 'value>value' })
  expect(compile(graph, catalogue).diagnostics.filter(({ severity }) => severity === 'error')).toMatchObject([{ code: 'bad_signature' }])
})

test('a formula copied with the quotes around it is a formula, no text', () => {
  const graph = chain({ brick: 'price-oracle' }, { brick: 'formula', config: { expression: '“value * 1.02”' }, by: 'price>value' })
  const refused = compile(graph, catalogue).diagnostics.find(({ code }) => code === 'bad_formula')
  expect(refused).toMatchObject({ path: 'expression', fix: { value: 'value * 1.02' } })
})

test('a rate that is not wired yet leaves the rest of the drawing to be compiled', () => {
  const graph = chain({ brick: 'price-oracle' }, { brick: 'convert', by: 'price>value' }, { brick: 'median', by: 'value>value' })
  expect(compile(graph, catalogue).diagnostics.filter(({ severity }) => severity === 'error')).toMatchObject([{ code: 'unwired_input' }])
})

describe('a call with several results', () => {
  const slot0 = 'slot0() returns (uint160 sqrtPriceX96, int24 tick, bool unlocked)'
  const read = { brick: 'evm-read', config: { mode: 'call', contract: `0x${'12'.repeat(20)}`, function: slot0 } }
  it('is read by a JSON select as it stands', () => {
    const graph = chain(
      read,
      { brick: 'json-select', config: { path: '$.sqrtPriceX96' }, by: 'value>json' },
      { brick: 'median', by: 'value>value' },
    )
    expect(compile(graph, catalogue).diagnostics.filter(({ severity }) => severity === 'error')).toEqual([])
  })
  it('offers each result that the port takes', () => {
    const { diagnostics } = compile(chain(read, { brick: 'median', by: 'value>value' }), catalogue)
    expect(diagnostics.find(({ code }) => code === 'type_mismatch')).toMatchObject({
      choices: [
        { kind: 'insert', title: 'Select “sqrtPriceX96”', brick: 'json-select', config: { path: '$.sqrtPriceX96', as: 'same' } },
        { title: 'Select “tick”' },
      ],
    })
  })
  it('offers the only one that fits as the fix', () => {
    const graph = chain(read, { brick: 'text-template', config: { template: '{{open}}', inputs: { open: 'bool' } }, by: 'value>open' })
    const misfit = compile(graph, catalogue).diagnostics.find(({ code }) => code === 'type_mismatch')
    expect(misfit?.fix).toMatchObject({ kind: 'insert', title: 'Select “unlocked”', config: { path: '$.unlocked' } })
  })
})
