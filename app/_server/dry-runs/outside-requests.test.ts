import { expect, it } from 'vitest'
import { handlers } from '@/app/_server/api/handlers'
import { emptyGraph } from '@/engine/core'

const { dryRunRequests: POST } = handlers

const node = (id: string, brick: string, config = {}) => ({ id, brick, version: 1, config, position: { x: 0, y: 0 } })
const graph = {
  ...emptyGraph(),
  nodes: [node('press', 'manual'), node('asks', 'http-fetch')],
  wires: [{ from: { node: 'press', port: 'run' }, to: { node: 'asks', port: 'run' } }],
}
const rehearsal = '8b0c2f0e-5f0a-4c55-9f6a-1f6a7c0a1b2c'
const get = (url: string) => ({ method: 'GET', url, headers: {}, timeoutMs: 1000, maxBytes: 100_000 })

async function ask(body: unknown) {
  const response = await POST(
    new Request('http://127.0.0.1/api/v1/dry-runs/requests', {
      method: 'POST',
      headers: { 'content-type': 'application/json' },
      body: JSON.stringify(body),
    }),
  )
  const text = await response.text()
  return {
    status: response.status,
    lines: text
      .trim()
      .split('\n')
      .map((line) => JSON.parse(line)),
  }
}

it('tells the server’s time, also when nothing is asked', async () => {
  const { status, lines } = await ask({ rehearsal, graph, requests: [] })
  expect(status).toBe(200)
  expect(lines).toEqual([{ nowMs: expect.any(Number) }])
})

it('asks only what the bundle of the graph may reach', async () => {
  const urls = ['https://market.demo.invalid/kraken', 'https://api.example.com/', 'chain:eip155:1', 'http://127.0.0.1:1/']
  const { lines } = await ask({ rehearsal, graph, requests: urls.map((url, id) => ({ id, request: get(url) })) })
  const codes = Object.fromEntries(lines.slice(1).map(({ id, fault }) => [urls[id], fault.code]))
  expect(codes).toEqual({
    // Off where there is no installation; that it was asked is the point.
    'https://market.demo.invalid/kraken': 'demo_market_off',
    'https://api.example.com/': 'host_not_permitted',
    'chain:eip155:1': 'chain_not_permitted',
    'http://127.0.0.1:1/': 'host_not_permitted',
  })
})

it('never reaches into its own network, whatever a graph may reach', async () => {
  const inside = { ...graph, nodes: [graph.nodes[0], node('asks', 'http-fetch', { url: 'http://127.0.0.1:1/' })] }
  const { lines } = await ask({ rehearsal, graph: inside, requests: [{ id: 0, request: get('http://127.0.0.1:1/') }] })
  expect(lines[1]).toMatchObject({ fault: { code: 'http_refused_address' } })
})

it('refuses a graph that does not compile, and a body that is too large', async () => {
  const broken = { ...graph, nodes: [node('press', 'gone')] }
  expect(await ask({ rehearsal, graph: broken, requests: [] })).toMatchObject({ status: 422, lines: [{ code: 'does_not_compile' }] })
  expect(await ask({ rehearsal, graph, requests: [], more: 'x'.repeat(3_000_001) })).toMatchObject({ status: 413 })
})
