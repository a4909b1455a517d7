import { setImmediate } from 'node:timers/promises'
import { pad, zeroHash } from 'viem'
import { expect, test } from 'vitest'
import { findReceiverFault } from '../../runtime/relayer/check-exhaustion'
import { checkGenesis } from '../../runtime/relayer/open-account'
import { findUnwrittenFeeds } from '../../runtime/tx-monitor/read-group-writes'
import { createEvmChain } from './create-evm-chain'
import { asReviveNode, REVIVE_ERRORS } from './revive-node.fixture'

const [ANCHOR, RECEIVER, REPORT] = ['a1', 'b2', 'c3'].map((byte) => `0x${byte.repeat(20)}`)
const settings = { id: 'eip155:7', name: 'Parachain', rpcUrls: ['http://127.0.0.1:1'], blockTimeMs: 2_000, fees: {}, gas: {} }
const chainOn = (fetch) => createEvmChain({ settings, relayerKey: pad('0x01'), fetch })

/** A node whose responses `answer` may replace. Every call returns 1. */
const nodeWith =
  (answer = () => undefined) =>
  async (_, { body }) => {
    const { id, method, params } = JSON.parse(body)
    await setImmediate()
    const result = { eth_chainId: '0x7', eth_getBlockByNumber: { mixHash: zeroHash }, web3_clientVersion: 'Geth' }[method] ?? pad('0x01')
    return Response.json({ id, ...(answer(method, params) ?? { result }) })
  }
const answering = (name, reply) => nodeWith((method) => (method === name ? reply : undefined))

test.each([
  ['eth_getBlockByNumber', { result: { mixHash: pad('0x08e1bc9bf04000') } }, true],
  ['web3_clientVersion', { result: 'eth-rpc/unknown-unknown/x86_64-unknown-linux-gnu/rustc1.95.0' }, true],
  ['web3_clientVersion', { result: 'reth/v1.9.0' }, false],
  ['web3_clientVersion', { error: { code: -32_601, message: 'Method not found' } }, false],
])('an unknown chain whose node answers %s with %j has pallet-revive: %s', async (method, reply, expected) => {
  expect(await chainOn(answering(method, reply)).isRevive()).toBe(expected)
})

test('an outage is not remembered as the kind of chain', async () => {
  let reply = { error: REVIVE_ERRORS.timeout }
  const chain = chainOn(asReviveNode(nodeWith((method) => (method === 'eth_chainId' ? undefined : reply))).fetch)
  await expect(chain.isRevive()).rejects.toMatchObject({ code: 'chain_unreachable' })
  reply = undefined
  expect(await chain.isRevive()).toBe(true)
})

test.each([
  [{ code: 3, message: 'execution reverted', data: '0x594ebc3c' }, 'custom'],
  [{ code: 3, message: 'execution reverted: ', data: '0x' }, 'empty'],
  [REVIVE_ERRORS.trapped, 'empty'],
  [REVIVE_ERRORS.outOfGas, 'out_of_gas'],
  [{ code: -32_000, message: 'Invalid call: Payment' }, 'out_of_gas'],
  [{ code: -32_000, message: 'The transaction consumes more than the allowed weight. needed=2 allowed=1' }, 'out_of_gas'],
  [{ code: -32_000, message: 'insufficient funds for gas * price + value (134217728000)' }, 'chain_refused'],
  [REVIVE_ERRORS.timeout, 'chain_unreachable'],
])('the error %j is %s', async (error, expected) => {
  const result = chainOn(answering('eth_call', { error })).tryCall({ from: ANCHOR, to: RECEIVER, data: '0x' })
  expect(
    await result.then(
      ({ revert }) => revert.kind,
      ({ code }) => code,
    ),
  ).toBe(expected)
})

test.each([
  ['burns its gas', { [RECEIVER]: 'outOfGas' }, {}, 'burns'],
  ['burns its gas on a slow node', { [RECEIVER]: 'outOfGas' }, { stepMs: 6_000 }, 'burns'],
  ['burns its gas on a node without overrides', { [RECEIVER]: 'outOfGas' }, { hasOverrides: false }, 'burns'],
  ['loops until the node gives up', { [RECEIVER]: 'timeout' }, {}, 'hangs'],
  ['times out on a slow node', { [RECEIVER]: 'timeout' }, { stepMs: 6_000 }, null],
  ['works at the second attempt', {}, {}, null],
  ['gets a report that is too heavy itself', { [REPORT]: 'outOfGas' }, {}, null],
  ['gets a report that times out itself', { [REPORT]: 'timeout' }, {}, null],
  ['is on a node where every call runs out of gas', { [ANCHOR]: 'outOfGas', [RECEIVER]: 'outOfGas' }, {}, null],
])('only its own fault is blamed on a receiver that %s', async (_, errors, { stepMs = 1, hasOverrides = true }, expected) => {
  const node = Object.assign(asReviveNode(nodeWith()), { hasOverrides, exhausting: new Map(Object.entries(errors)) })
  const report = { anchor: ANCHOR, receiver: RECEIVER, payload: '0x', report: { deployment: zeroHash, run: zeroHash, slot: 0 } }
  let steps = 0
  const call = { to: ANCHOR, data: `${REPORT}${RECEIVER.slice(2)}` }
  expect(await findReceiverFault({ monotonicMs: () => stepMs * steps++ }, chainOn(node.fetch), report, call, 'pending')).toBe(expected)
})

test('an overtaken report of 100 feeds takes two reads for each, and few at once', async () => {
  let reads = 0
  // The group’s address serves as each feed’s writer, and as a time after the report’s.
  const node = asReviveNode(nodeWith((method) => (method === 'eth_call' && ++reads ? { result: pad(RECEIVER) } : undefined)))
  const report = { receiver: RECEIVER, report: { observedAt: 1n }, feeds: Array(100).fill({ receiver: ANCHOR }) }
  expect(await findUnwrittenFeeds(chainOn(node.fetch), {}, report, null)).toEqual(Array(100).fill({ feed: ANCHOR }))
  expect(reads).toBe(200)
  expect(node.peakRequests).toBeLessThanOrEqual(13)
})

test('waiting reads fail with the first timeout, and later reads work', async () => {
  const node = asReviveNode(nodeWith())
  const chain = chainOn(node.fetch)
  const readAll = (to) => Array.from({ length: 20 }, () => chain.call({ to, data: '0x' }).catch(({ code }) => code))
  await chain.isRevive()
  node.exhausting.set(RECEIVER, 'timeout')
  expect(await Promise.all([...readAll(RECEIVER), ...readAll(ANCHOR)])).toEqual(Array(40).fill('chain_unreachable'))
  expect(await Promise.all(readAll(ANCHOR))).toEqual(Array(20).fill(pad('0x01')))
})

test('one receiver’s timeout fails no other read while the node responds', async () => {
  const inner = nodeWith((_, params) => (params?.[0]?.to === RECEIVER ? { error: REVIVE_ERRORS.timeout } : undefined))
  const slow = async (url, init) => {
    if (init.body.includes(RECEIVER)) await Promise.race(others)
    return inner(url, init)
  }
  const chain = chainOn(asReviveNode(slow).fetch)
  await chain.isRevive()
  const [looping, ...others] = [RECEIVER, ...Array(100).fill(ANCHOR)].map((to) => chain.call({ to, data: '0x' }).catch(({ code }) => code))
  expect(await Promise.all([looping, ...others])).toEqual(['chain_unreachable', ...Array(100).fill(pad('0x01'))])
})

test('a full node that has pruned its old blocks can be used, and an archive node later', async () => {
  const message = 'Cannot construct OnlineClientAtBlock: Client error: UnknownBlock: State already discarded for 0x75b3 (4003)'
  const pruning = nodeWith((method, params) => {
    if (method === 'web3_clientVersion') return { result: 'eth-rpc/unknown' }
    return method === 'eth_getBlockByNumber' && params[0] !== 'latest' ? { error: { code: -32_000, message } } : undefined
  })
  const full = chainOn(pruning)
  const archive = { ...full, genesis: async () => pad('0x07') }
  const open = async (chain, genesis) =>
    (await checkGenesis({ store: { account: async () => genesis && { genesis }, accounts: async () => [] } }, chain)).genesis
  expect(await full.block(5n)).toBeNull()
  expect([await open(full, null), await open(full, pad('0x07')), await open(archive, zeroHash)]).toEqual([zeroHash, pad('0x07'), zeroHash])
})
