import { pad } from 'viem'
import { expect, test, vi } from 'vitest'
import { asFullNode, fetchFrom, type SendRpc, staticChain } from '../../../adapters/evm/full-node.fixture'
import { searchKeptState } from '../../../protocol/chain-watch/kept-state'
import { cacheKeptStates, measureKeptState } from './measure-kept-state'

const NODE_URL = 'https://node.example'
const archive = (head: number, client = 'Geth/v1.17.12') => staticChain(head, { eth_getBalance: '0x0', web3_clientVersion: client })
const failingWith =
  (response: Awaited<ReturnType<SendRpc>>): SendRpc =>
  async (method, params) => {
    const usual = await asFullNode(archive(9_000))(method, params)
    return usual.error ? response : usual
  }

test.each([
  ['a full node', asFullNode(archive(20_000_000)), 'recent', 128],
  ['a full node of a young chain', asFullNode(archive(60)), 'unknown', 128],
  ['an archive node', archive(300), 'all', 299],
  ['a client that prunes later', archive(300, 'reth/v1.9.0'), 'unknown', 299],
  ['a client that hides its pruning', archive(20_000_000, 'erigon/2.60.1/linux-amd64'), 'unknown', 90_000],
  ['a node that returns null', failingWith({ result: null }), 'recent', 128],
  ['a node that limits its rate', failingWith({ error: { code: -32_005, message: 'slow down' } }), 'unknown', 128],
])('%s is measured', async (_name, node, kind, blocks) => {
  expect(await measureKeptState('eip155:1', NODE_URL, fetchFrom(node))).toEqual({ kind, blocks })
})

test('a Substrate node is measured from its finalized block', async () => {
  const hashOf = (number: unknown) => pad(`0x${Number(number).toString(16)}`)
  const node: SendRpc = async (method, [first, at]) => {
    if (method === 'chain_getHeader') return { result: { number: `0x${Number(first).toString(16)}`, parentHash: hashOf(0) } }
    if (method !== 'state_getStorage') return { result: hashOf(first ?? 1_000) }
    return Number(at) >= 744 ? { result: null } : { error: { code: 4003, message: 'UnknownBlock: State already discarded' } }
  }
  expect(await measureKeptState(`polkadot:${'0'.repeat(32)}`, NODE_URL, fetchFrom(node))).toEqual({ kind: 'recent', blocks: 256 })
})

test.each([0, 1, 64, 127, 512, 10_064, 90_000])('a limit of %i blocks is found with few requests, and never overstated', async (limit) => {
  const hasState = vi.fn(async (block: number) => block >= 1e8 - limit)
  const { blocks } = await searchKeptState('eip155:1', { newest: 1e8, maxFullNodeBlocks: 128, hasState })
  expect(blocks).toBeLessThanOrEqual(limit)
  expect(blocks).toBeGreaterThanOrEqual(limit * 0.99)
  expect(hasState.mock.calls.length).toBeLessThan(20)
})

test('a node is measured again once its result has expired', async () => {
  let [head, nowMs] = [60, 1]
  const measure = cacheKeptStates((...args) => fetchFrom(asFullNode(archive(head)))(...args), { nowMs: () => nowMs })
  await measure('eip155:1', NODE_URL)
  head = 200
  expect((await measure('eip155:1', NODE_URL)).kind).toBe('unknown')
  nowMs += 30_000
  expect((await measure('eip155:1', NODE_URL)).kind).toBe('recent')
})
