import { expect, it } from 'vitest'
import { bricks } from '../../../../bricks'
import { feedGraph } from '../../../runtime/testing/installation.fixture'
import type { Graph } from '../../graph/graph'
import { compile } from '../compile'
import { catalogueOf, findBrick } from '../resolve'
import { findPlainHttpSecrets } from './check-plain-http'

const catalogue = catalogueOf(bricks)

function warningsOf(config: Graph['nodes'][number]['config']) {
  const graph = feedGraph('https://unused.example')
  const { ok, diagnostics } = compile(
    { ...graph, nodes: graph.nodes.map((node) => (node.id === 'fetch' ? { ...node, config } : node)) },
    catalogue,
  )
  expect(ok).toBe(true)
  return diagnostics.filter(({ code }) => code === 'secret_over_http')
}

it.each([
  { url: 'http://api.example.com/?key={secret:API_KEY}' },
  { url: 'HTTP://192.168.0.4:8080/', headers: { 'x-key': '{secret:API_KEY}' } },
  { url: 'http://127.0.0.1.example.com/', auth: 'bearer', authValue: '{secret:API_KEY}' },
])('names the secret that is sent to $url, and still compiles', (config) => {
  expect(warningsOf(config)).toMatchObject([
    { severity: 'warning', node: 'fetch', path: 'url', message: expect.stringMatching(/API_KEY .* anyone on the network path can read/) },
  ])
})

it.each([
  'https://api.example.com/?key={secret:API_KEY}',
  'http://api.example.com/',
  'http://127.1:3000/?key={secret:API_KEY}',
  'http://localhost/?key={secret:API_KEY}',
  'http://[::1]:3000/?key={secret:API_KEY}',
])('says nothing of %s', (url) => {
  expect(warningsOf({ url })).toEqual([])
})

function exposedBy(name: string, settings: object, version = 5) {
  const brick = findBrick(catalogue, name, version)
  const config = brick.config.parse(settings)
  return findPlainHttpSecrets(config, brick.permissions(config)).map(({ name, path, url }) => `${name} ${path} ${url.host}`)
}

it('pairs each of a brick’s URLs with its own secrets, also in a list', () => {
  const fallbackGateways = ['https://b.example.com/?key={secret:SAFE}', 'http://c.example.com/?key={secret:KEY}']
  expect(exposedBy('storage-read', { from: 'ipfs', gateway: 'http://a.example.com', fallbackGateways })).toEqual([
    'KEY fallbackGateways c.example.com',
  ])
})

it('finds the secrets of a notification, but not those of its unused settings', () => {
  expect(exposedBy('notify', { url: 'http://a.example.com/{secret:HOOK}', auth: 'bearer', authValue: '{secret:KEY}' })).toEqual([
    'HOOK url a.example.com',
    'KEY url a.example.com',
  ])
})

it('reports the secret of one source once', () => {
  const confirmed = { value: { path: '$.price', as: 'decimal' } }
  const sources = ['http://a.example/', 'http://b.example/{secret:KEY}'].map((url) => ({ name: url, request: { url }, confirmed }))
  expect(exposedBy('sources', { sources }, 1)).toEqual(['KEY sources.1.request.url b.example'])
})
