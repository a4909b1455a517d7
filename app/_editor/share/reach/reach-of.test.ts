import { readdirSync, readFileSync } from 'node:fs'
import { describe, expect, it } from 'vitest'
import { compile, emptyGraph, type Graph, graphSchema, type Parameter, withReusables } from '@/engine/core'
import { builtIns } from '../../custom/library/built-ins'
import { definitionOf, fileOf, nodeOf } from '../../custom/library/custom-brick.fixture'
import { reachOf } from './reach-of'

const reach = (graph: Graph) => reachOf(graph, builtIns)
const fetch = nodeOf('fetch', 'http-fetch', { url: 'https://api.example.com/price' })
const parameter = (name: string, value: string, ...settings: Parameter['settings']): Parameter => ({
  name,
  label: name,
  type: 'text',
  default: value,
  settings,
})

describe('reachOf', () => {
  it('finds the same hosts, chains and secrets as the compiler in every template', () => {
    for (const name of readdirSync('public/templates').filter((file) => file.endsWith('.json'))) {
      const graph = graphSchema.parse(JSON.parse(readFileSync(`public/templates/${name}`, 'utf8')))
      const { hosts, chainsRead, secrets = [] } = compile(graph, builtIns).compiled?.permissions ?? {}
      const found = reach(graph)
      const names = [found.hosts, found.reads, found.secrets].map((list) => list.map((one) => one.name).sort())
      expect([name, ...names, found.gaps]).toEqual([name, hosts, chainsRead, secrets, []])
    }
  })

  it('lists hosts, secrets, targets and scripts of a brick that does not compile, whatever its help claims', () => {
    const keyed = { ...fetch, config: { ...fetch.config, headers: { authorization: 'Bearer {secret:KEY}' } } }
    const nodes = [keyed, nodeOf('code', 'script'), nodeOf('feed', 'feed-write'), nodeOf('other', 'feed-write')]
    expect(reach(fileOf({ help: 'Reaches nothing.', nodes, targets: { feed: [{ chain: 'eip155:1', contract: 'feed' }] } }))).toMatchObject({
      hosts: [{ name: 'api.example.com', parameters: [] }],
      secrets: [{ name: 'KEY', hosts: ['api.example.com'] }],
      writes: [{ name: 'eip155:1' }, { name: undefined }],
      scripts: ['test-code'],
      gaps: [],
    })
  })

  it('uses a parameter’s default instead of the setting that it overwrites, also through a nested brick', () => {
    const inner = definitionOf({
      id: 'custom:inner',
      nodes: [fetch],
      parameters: [parameter('url', 'https://inner.example/', { node: 'fetch', path: ['url'] })],
    })
    const parameters = [parameter('source', 'https://outer.example/', { node: 'in', path: ['url'] })]
    expect(reach(fileOf({ nodes: [nodeOf('in', inner.id)], parameters }, [inner])).hosts).toMatchObject([
      { name: 'outer.example', parameters: ['source'] },
    ])
    expect(reach(fileOf({ nodes: [nodeOf('in', inner.id)] }, [inner])).hosts).toMatchObject([{ name: 'inner.example', parameters: [] }])
  })

  it('tells a placeholder in the host from one in the path', () => {
    const setting = { node: 'fetch', path: ['url'], text: 'https://{{region}}.example.com/{{coin}}' }
    const parameters = [parameter('region', 'eu', setting), parameter('coin', 'eth', setting)]
    expect(reach(fileOf({ nodes: [fetch], parameters })).hosts).toMatchObject([{ name: 'eu.example.com', parameters: ['region'] }])
  })

  it('names the parameters that choose a chain or the sources, and no others', () => {
    const parameters: Parameter[] = [
      parameter('chain', 'eip155:1', { node: 'blocks', path: ['chain'] }),
      parameter('target', 'eip155:10', { node: 'feed', path: ['$target'] }),
      { ...parameter('demo', '', { node: 'oracle', path: ['demo'] }), type: 'boolean', default: false },
      { ...parameter('least', '', { node: 'oracle', path: ['minSources'] }), type: 'number', default: 2 },
    ]
    const nodes = [nodeOf('blocks', 'new-block'), nodeOf('oracle', 'price-oracle', {}, 3), nodeOf('feed', 'feed-write')]
    const { reads, writes, hosts } = reach(fileOf({ nodes, parameters }))
    expect(reads).toMatchObject([{ name: 'eip155:1', parameters: ['chain'] }])
    expect(writes).toMatchObject([{ name: 'eip155:10', parameters: ['target'] }])
    expect(hosts[0]?.parameters).toEqual(['demo'])
  })

  it('names the inputs that shape a request, but not the one that starts it', () => {
    const inputs = ['run', 'path'].map((port) => ({ name: port, label: port, type: 'text', to: [{ node: 'fetch', port }] }))
    expect(reach(fileOf({ nodes: [fetch], inputs })).hosts).toMatchObject([{ inputs: ['path'] }])
  })

  it('warns of a workflow whose parameter hides another value than its setting has', () => {
    const parameters = [parameter('url', 'https://other.example/', { node: 'fetch', path: ['url'] })]
    expect(reach(withReusables({ ...emptyGraph(), nodes: [fetch] }, { parameters })).gaps).toEqual([
      { reason: 'mismatch', subject: '“url” of fetch' },
    ])
  })

  it('says what it cannot determine', () => {
    const nodes = [nodeOf('new', 'teleport'), nodeOf('bad', 'http-fetch', { url: 5 }), { ...fetch, disabled: true as const }]
    const { gaps, hosts } = reach(fileOf({ nodes }))
    expect(gaps.map(({ reason }) => reason)).toEqual(['unknown', 'invalid', 'disabled'])
    expect(hosts).toMatchObject([{ name: 'api.example.com', isDisabled: true }])
    expect(reach(fileOf({ nodes: [fetch, nodeOf('self', 'custom:test')] })).gaps[0]?.reason).toBe('refused')
  })
})
