import { text } from 'node:stream/consumers'
import { afterAll, afterEach, beforeAll, expect, test } from 'vitest'
import type { Json } from '../../../bricks/kit'
import { startTestSubstrate } from '../../host/supervisor/substrate/test-node.fixture'
import { readerOf } from '../../protocol/chain-watch/reader'
import { refetch } from '../../protocol/chain-watch/refetch'
import { eventSighting } from '../../protocol/chain-watch/substrate-events'
import { chainOverHttp } from '../../protocol/observe/chain-reads'
import { withChainReads } from '../evm'
import { type Loopback, startLoopback } from '../http/loopback.fixture'
import { createSubstrateChain, surveySubstrate } from '.'
import { EVENTS_KEY, splitEvents } from './split-events'
import { buildStateTrie } from './state-trie.fixture'

const recipient = `0x${'ab'.repeat(32)}` as const
let node: Awaited<ReturnType<typeof startTestSubstrate>>
let proxies: Loopback[] = []

beforeAll(async () => {
  node = await startTestSubstrate()
  await node.build(4)
  await node.transfer(recipient, 5n * 10n ** 12n)
  await node.build()
}, 120_000)
afterEach(async () => {
  await Promise.all(proxies.map((proxy) => proxy.close()))
  proxies = []
})
afterAll(() => node.close())

/** Starts a proxy of the node. `change` returns a response of its own, or undefined to pass the request on. */
async function proxyOf(change: (method: string, params: Json[]) => object | string | undefined) {
  const methods: string[] = []
  const proxy = await startLoopback(async (request, response) => {
    const body = await text(request)
    const { method, params } = JSON.parse(body)
    methods.push(method)
    const own = change(method, params) ?? (await (await fetch(node.url, { method: 'POST', body })).text())
    response.end(typeof own === 'string' ? own : JSON.stringify(own))
  })
  proxies.push(proxy)
  return { url: `${proxy.origin}/a-secret-api-key-${Math.random()}`, methods }
}

const chainAt = (...rpcUrls: string[]) => createSubstrateChain({ settings: { ...node.settings, rpcUrls } })
const otherChain = (method: string, [number]: Json[]) =>
  method === 'chain_getBlockHash' && number === 0 ? { result: `0x${'11'.repeat(32)}` } : undefined
const discarded = { error: { code: 4003, message: 'Client error: UnknownBlock: State already discarded for 0x01' } }

function readsAt(...rpcUrls: string[]) {
  const outside = { request: () => Promise.reject(new Error('Only the chain is read.')) }
  const host = chainOverHttp(withChainReads(outside, { nodes: [{ id: node.settings.id, rpcUrls }], clock: { nowMs: Date.now } }))
  return (method: string, ...params: Json[]) =>
    host.request({ chain: node.settings.id, method, params, timeoutMs: 30_000, maxBytes: 100_000 })
}

test('finds each block by its number and by its time', async () => {
  const chain = chainAt(node.url)
  const final = await chain.final()
  expect(await chain.head()).toEqual(final)
  expect(await chain.block(final.number + 1)).toBeNull()
  for (let number = 1; number <= final.number; number++) {
    const block = await chain.block(number)
    expect(await chain.finalAt(block?.timeMs ?? 0)).toEqual(block)
    expect(await chain.finalAt((block?.timeMs ?? 0) - 1)).toMatchObject({ number: number - 1 })
  }
})

test('skips a node of another chain, one that is no node, and one that has pruned the block', async () => {
  const wrong = await proxyOf(otherChain)
  const page = await proxyOf(() => '<html></html>')
  const pruned = await proxyOf((method) => (method.startsWith('state_') ? discarded : undefined))
  expect(await chainAt(wrong.url, page.url, pruned.url, node.url).block(2)).toEqual(await chainAt(node.url).block(2))
  expect(new Set(wrong.methods)).toEqual(new Set(['chain_getBlockHash']))

  await expect(chainAt(wrong.url).head()).rejects.toMatchObject({ code: 'chain_id_mismatch' })
  await expect(chainAt(pruned.url).block(2)).rejects.toMatchObject({ code: 'block_pruned', retry: false })
  await expect(chainAt(pruned.url, page.url).block(2)).rejects.toMatchObject({ code: 'block_pruned', retry: true })
  await expect(chainAt(page.url).head()).rejects.toMatchObject({
    code: 'chain_unreachable',
    message: `Local Asset Hub cannot be reached at ${new URL(page.url).host}: it responded with a web page, not as an RPC node.`,
  })
})

test.each([
  [-32_999, 'RPC rate limit exceeded', { code: 'chain_unreachable', retry: true }],
  [-32_009, 'Server is busy, try again later', { code: 'chain_unreachable', retry: true }],
  [-32_603, 'Internal error', { code: 'rpc_error' }],
])('skips a node that responds with the error %i', async (code, message, fault) => {
  const { url } = await proxyOf((method) => (method === 'chain_getFinalizedHead' ? { error: { code, message } } : undefined))
  expect(await chainAt(url, node.url).final()).toEqual(await chainAt(node.url).final())
  await expect(chainAt(url).final()).rejects.toMatchObject(fault)
})

test('finds a block by its time on a node that has pruned the blocks before it', async () => {
  const whole = chainAt(node.url)
  const [first, second, third] = await Promise.all([whole.block(1), whole.block(2), whole.block(3)])
  const gone = [await whole.blockHash(0), first?.hash, second?.hash]
  const { url } = await proxyOf((method, [, at]) =>
    method === 'state_getStorage' && gone.some((hash) => hash === at) ? discarded : undefined,
  )
  expect(await chainAt(url).finalAt(third?.timeMs ?? 0)).toEqual(third)
  await expect(chainAt(url).finalAt(second?.timeMs ?? 0)).rejects.toMatchObject({ code: 'block_pruned' })
})

test('fetches metadata once for each spec version, and does not keep a failure', async () => {
  let isBroken = true
  const { url, methods } = await proxyOf((method) =>
    isBroken && (method === 'state_call' || method === 'state_getMetadata') ? { result: '0x1234' } : undefined,
  )
  const chain = chainAt(url)
  const { hash, parentHash } = await chain.final()
  await expect(chain.runtimeAt(hash)).rejects.toMatchObject({ code: 'metadata_undecodable' })
  isBroken = false
  methods.length = 0
  const [one, other] = await Promise.all([chain.runtimeAt(hash), chain.runtimeAt(parentHash)])
  expect(one.metadata).toBe(other.metadata)
  expect(methods.filter((method) => method === 'state_call')).toHaveLength(1)
})

test('submitting returns the reason for an invalid extrinsic, and nothing for one that the pool has', async () => {
  const submitTo = async (error: object) =>
    chainAt((await proxyOf((method) => (method === 'author_submitExtrinsic' ? { error } : undefined))).url).submit('0x00')
  expect(await submitTo({ code: 1013, message: 'Transaction Already Imported' })).toBeUndefined()
  expect(await submitTo({ code: 1010, message: 'Invalid Transaction', data: 'Transaction is outdated' })).toBe(
    'Invalid Transaction: Transaction is outdated',
  )
  await expect(submitTo({ code: 1016, message: 'Immediately Dropped' })).rejects.toMatchObject({ code: 'rpc_error' })
})

test('splits a block’s events as the codecs decode them, and refuses bytes that are missing or left over', async () => {
  const chain = chainAt(node.url)
  const { hash } = await chain.final()
  const { metadata } = await chain.runtimeAt(hash)
  const bytes = (await chain.storage(EVENTS_KEY, hash)) ?? '0x'
  const decoded: { event: { type: string; value: { type: string; value: unknown } } }[] = metadata.build
    .buildStorage('System', 'Events')
    .value.dec(bytes)
  expect(
    splitEvents(metadata, bytes).map(({ pallet, name, data }) => [pallet, name, metadata.build.buildEvent(pallet, name).codec.dec(data)]),
  ).toEqual(decoded.map(({ event }) => [event.type, event.value.type, event.value.value]))
  expect(() => splitEvents(metadata, `${bytes}00`)).toThrow(RangeError)
  expect(() => splitEvents(metadata, `0x${bytes.slice(2, -2)}`)).toThrow(RangeError)
})

test('bricks get blocks, excerpts and chosen events, and cannot submit', async () => {
  const read = readsAt(node.url)
  const block = await chainAt(node.url).final()
  expect(await read('phat_getBlock', 'finalized')).toEqual(block)
  expect(await read('phat_getEvents', block.number, [{ pallet: 'Balances', name: 'Transfer' }])).toMatchObject({
    block,
    events: [{ extrinsicIndex: expect.any(Number), data: expect.stringContaining(recipient.slice(2)), excerpt: { name: 'Transfer' } }],
  })
  expect(await read('phat_getEvents', block.number + 1, [])).toBeNull()
  expect(await read('phat_getExcerpt', { kind: 'constant', pallet: 'Balances', name: 'ExistentialDeposit' }, block.hash)).toMatchObject({
    excerpt: { kind: 'constant' },
    constant: expect.stringMatching(/^0x[0-9a-f]{32}$/),
  })
  expect(await read('phat_getExcerpt', { kind: 'storage', pallet: 'System', name: 'Gone' }, block.hash)).toMatchObject({ excerpt: null })
  await expect(read('phat_getBlock', 'soon')).rejects.toMatchObject({ code: 'rpc_error' })
  await expect(read('author_submitExtrinsic', '0x00')).rejects.toMatchObject({ code: 'chain_method_refused' })
})

test('in the block of an upgrade, storage has the types of the old runtime', async () => {
  const { hash } = await chainAt(node.url).final()
  const version = await node.rpc('state_getRuntimeVersion')
  const upgraded = { result: { ...version, specVersion: version.specVersion + 1 } }
  const read = readsAt((await proxyOf((method, [at]) => (method === 'state_getRuntimeVersion' && at === hash ? upgraded : undefined))).url)
  expect(await read('phat_getExcerpt', { kind: 'storage', pallet: 'System', name: 'Account' }, hash)).toMatchObject({
    specVersion: version.specVersion,
  })
})

test('a brick’s fault names a node by its position, never by its host or key', async () => {
  const page = await proxyOf(() => '<html></html>')
  await expect(readsAt(page.url)('phat_getBlock', 'latest')).rejects.toMatchObject({
    message: `${node.settings.id} cannot be read: node 1 responded with a web page, not as an RPC node.`,
  })
  const echo = await proxyOf((method) => (method === 'state_call' ? { error: { code: 1, message: `bad key in ${echo.url}` } } : undefined))
  const fault = await readsAt(echo.url)('state_call', 'Core_version', '0x').catch(String)
  expect(fault).toContain('bad key')
  expect(fault).not.toMatch(/127\.0\.0\.1|secret/)
})

test('a survey takes the token from the node, and counts in planck if the node names none', async () => {
  const { id, name, genesis, token, ss58Prefix } = node.settings
  expect(await surveySubstrate(node.url)).toMatchObject({ id, name, genesis, token, ss58Prefix })
  const { url } = await proxyOf((method) => (method === 'system_properties' ? { result: { tokenSymbol: ['<b>'] } } : undefined))
  expect((await surveySubstrate(url)).token).toEqual({ symbol: 'planck', decimals: 0 })
})

test('verifies an event from its proof after its state is pruned, unless the proof is forged or the runtime has changed', async () => {
  const chain = chainAt(node.url)
  await node.transfer(recipient, 10n ** 12n)
  await node.build()
  const block = await chain.head()
  await node.build(2)
  const { build } = (await chain.runtimeAt(block.hash)).metadata
  const keys = ['System.Events', 'Timestamp.Now', 'System.LastRuntimeUpgrade'].map((name) =>
    build.buildStorage(...name.split('.')).keys.enc(),
  )
  const state = Object.fromEntries(await Promise.all(keys.map(async (key) => [key, await chain.storage(key, block.hash)])))
  const trie = buildStateTrie(state)
  const header = { ...(await chain.request('chain_getHeader', [block.hash])), stateRoot: trie.stateRoot }
  const prover = await proxyOf((method, params) =>
    method === 'state_getReadProof' && `${params}` === `${keys},${block.hash}` ? { result: trie } : undefined,
  )
  const proof = await chainAt(prover.url).eventProof(block.hash)
  let isUpgraded = false
  const pruned = await proxyOf((method, params) => {
    if (method.startsWith('state_') && (params.includes(block.hash) || params.includes(block.parentHash))) return discarded
    if (isUpgraded && params[0] === keys[2]) return { result: '0x0400' }
    return method === 'chain_getHeader' && params[0] === block.hash ? { result: header } : undefined
  })
  const readerAt = (url: string) => readerOf({ request: ({ method, params }) => readsAt(url)(method, ...params) }, node.settings.id)
  const [event] = (await readerAt(node.url).events(block.number, [{ pallet: 'Balances', name: 'Transfer' }])).events
  const watch = { kind: 'substrate-event', chain: node.settings.id, finality: 'finalized', backfillMs: 3_600_000 }
  const verify = (given, change = {}) => refetch(readerAt(pruned.url), watch, eventSighting(block, { ...event, ...change }), given)

  await expect(verify(undefined)).rejects.toMatchObject({ code: 'block_pruned' })
  expect(await verify(proof)).toBeUndefined()
  expect(await verify(proof, { data: `${event.data.slice(0, -2)}01` })).toMatchObject({ kind: 'untrue' })
  await expect(verify(buildStateTrie({ ...state, [EVENTS_KEY]: '0x00' }).proof)).rejects.toThrow('does not match its header')
  isUpgraded = true
  await expect(verify(proof)).rejects.toThrow('has been replaced')
})
