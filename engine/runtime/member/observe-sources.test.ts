// How a member’s observation uses its sources. The HTTP client is a fake, so no request leaves the process.

import { expect, test, vi } from 'vitest'
import readExample from '../../../bricks/evm-read/example.json' with { type: 'json' }
import fetchExample from '../../../bricks/http-fetch/example.json' with { type: 'json' }
import { Fault } from '../../../bricks/kit'
import { sightingKey } from '../../protocol/chain-watch/sighting'
import { triggerOf } from '../../protocol/schedule/due'
import { ACCEPTED, CHAIN, catalogue, NOW_MS, nodeDeps, STRANGER, simulatedDeps, verdictOf, word } from './fake-deps.fixture'
import { observeAsMember } from './observe'
import { bundleOf, CONSTANT, FEED, OWNER, scheduledBundleOf, taskOf, withRun } from './task.fixture'

const bundle = scheduledBundleOf(fetchExample)
const task = taskOf('named', bundle)
const replying = (body) => ({ request: vi.fn(async () => ({ status: 200, headers: {}, body, receivedAtMs: NOW_MS })) })
const PRICE = '{"price":"2000"}'

test('a node sends its requests through its policy’s limits for the owner', async () => {
  const deps = { ...nodeDeps(), http: replying(PRICE) }
  const charged = []
  deps.node.limitRequests = (http, owner) => ({
    request(request) {
      charged.push(owner)
      return http.request(request)
    },
  })
  await observeAsMember(task, deps)
  expect([charged, deps.http.request.mock.calls.length]).toEqual([[OWNER], 1])
})

test('simulated workers send a secret only to its hosts, and take the secrets from each task', async () => {
  const withKey = ({ config, ...node }) => ({ ...node, config: node.id === 'fetch' ? { url: `${config.url}?key={secret:KEY}` } : config })
  const keyed = taskOf('drawn', scheduledBundleOf({ ...fetchExample, nodes: fetchExample.nodes.map(withKey) }))
  const deps = { ...simulatedDeps(), http: replying(PRICE) }
  deps.vault.secrets = { open: ({ owner }) => `of-${owner}` }
  const observeWith = (hosts) => observeAsMember({ ...keyed, secrets: [{ name: 'KEY', owner: STRANGER, hosts }] }, deps)
  await observeWith(['127.0.0.1:8001'])
  expect(deps.http.request).not.toHaveBeenCalled()
  await observeWith(['market.demo.invalid'])
  expect(deps.http.request.mock.calls).toMatchObject([[{ url: expect.stringContaining(`?key=of-${OWNER}`) }]])
})

test.each([
  ['named', nodeDeps],
  ['drawn', simulatedDeps],
] as const)('a %s member reuses its access token, and does not record it', async (kind, depsOf) => {
  const oauth = { auth: 'oauth2', tokenUrl: 'https://auth.example.com/', clientId: 'fund', authValue: 'client-secret' }
  const nodes = fetchExample.nodes.map((node) => (node.id === 'fetch' ? { ...node, config: { ...node.config, ...oauth } } : node))
  const deps = { ...depsOf(), http: replying('{"price":"2000","access_token":"q7Zk1Xp2Lm9"}') }
  const observeOnce = () => observeAsMember(taskOf(kind, scheduledBundleOf({ ...fetchExample, nodes })), { ...deps })
  expect(JSON.stringify([await observeOnce(), await observeOnce()])).not.toContain('q7Zk1Xp2Lm9')
  const signedIn = [{ headers: { authorization: 'Bearer q7Zk1Xp2Lm9' } }]
  expect(deps.http.request.mock.calls).toMatchObject([[{ url: oauth.tokenUrl }], signedIn, signedIn])
})

test('a member observes a chain trigger only after it has looked the block up', async () => {
  const onBlock = bundleOf({ id: 'start', brick: 'new-block', version: 1, config: { chain: CHAIN } }, CONSTANT, FEED)
  const input = { kind: 'block', block: { number: 10, hash: word('block'), timeMs: NOW_MS } }
  const sighted = withRun(taskOf('named', onBlock), { triggerKey: sightingKey(triggerOf(onBlock.content, catalogue).watch, input), input })
  expect(await verdictOf(observeAsMember(sighted, { ...nodeDeps(), http: replying('{"result":null}') }))).toMatch(/^chain_behind/)
})

test('a member signs no observation with a response that cannot be stored', async () => {
  expect(await verdictOf(observeAsMember(task, { ...nodeDeps(), http: replying('\u0000') }))).toMatch(/^reply_unstorable/)
})

test.each([
  [14_999, ACCEPTED],
  [15_001, expect.stringMatching(/^time_exceeded/)],
])('a member waits for its source for the bundle’s time limit and 15 s more: %i ms', async (extraMs, verdict) => {
  const deps = nodeDeps()
  const tookMs = bundle.content.limits.timeMs + extraMs
  const request = () => deps.clock.advance(tookMs).then(replying(PRICE).request)
  expect(await verdictOf(observeAsMember(task, { ...deps, http: { request } }))).toEqual(verdict)
})

test('a member signs nothing while the chain that it reads is down, and its retry only probes that chain', async () => {
  const wires = readExample.wires.map((wire) => (wire.from.port === 'time' ? { ...wire, from: { ...wire.from, port: 'scheduled' } } : wire))
  const reading = taskOf('named', scheduledBundleOf({ ...readExample, wires }))
  const down = new Fault('chain_unreachable', 'No node responds.', { remedy: 'Check the node.' })
  const deps = { ...nodeDeps(), http: { request: vi.fn().mockRejectedValue(down) } }
  const stored = vi.spyOn(deps.journal, 'observe')
  await expect(observeAsMember(reading, deps)).rejects.toMatchObject({ code: 'chain_unreachable', retry: true })
  await deps.clock.advance(1_000)
  deps.http.request.mockClear()
  await expect(observeAsMember(reading, deps)).rejects.toMatchObject({ code: 'chain_unreachable', retry: true })
  expect(deps.http.request.mock.calls.map(([{ body }]) => JSON.parse(body).method)).toEqual(['eth_blockNumber'])
  expect(stored).not.toHaveBeenCalled()
})
