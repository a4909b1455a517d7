import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { createTestClient, type Hex, http, parseAbi, parseEther, publicActions, walletActions } from 'viem'
import { afterAll, afterEach, beforeAll, expect, it, vi } from 'vitest'
import * as z from 'zod'
import { bricks } from '../../bricks'
import { withChainReads } from '../adapters/evm'
import { fundLocal } from '../adapters/evm/deploy'
import { type PublicNode, refuse, startPublicNode } from '../adapters/evm/public-node.fixture'
import { deploySamples } from '../adapters/evm/samples/samples'
import { type LookBack, lookBack } from '../analysis/dry-run/look-back'
import { accountOf, idOf } from '../contracts/lab.fixture'
import { catalogueOf } from '../workflow/compile/resolve'
import { emptyGraph, type Graph, type GraphNode } from '../workflow/graph/graph'
import { command } from './commands/dry-run'

const CHAIN = 'eip155:31337'
const [ann, bob] = [accountOf('ann').address, accountOf('bob').address]
const home = mkdtempSync(path.join(os.tmpdir(), 'phat-past-'))
const rangeSchema = z.object({ fromBlock: z.coerce.number(), toBlock: z.coerce.number() })
const GENEROUS = { blocks: 10_000, oldest: 0 }
let plan = GENEROUS
let node: PublicNode
let token: Hex
let old: Hex

beforeAll(async () => {
  node = await startPublicNode(
    { chainId: 31_337 },
    {
      eth_getLogs([filter]) {
        const { fromBlock, toBlock } = rangeSchema.parse(filter)
        if (fromBlock < plan.oldest) refuse('pruned history unavailable', 4444)()
        if (toBlock - fromBlock >= plan.blocks)
          refuse('Under the Free tier plan, you can make eth_getLogs requests with up to a 10 block range.', -32_600)()
      },
    },
  )
  const account = accountOf('deployer')
  await fundLocal(node.anvil.url, account.address)
  await fundLocal(node.anvil.url, ann, parseEther('3'))
  token = (await deploySamples({ rpcUrl: node.anvil.url, deployerKey: idOf('key of deployer') })).token
  const chain = createTestClient({ mode: 'anvil', account, pollingInterval: 20, transport: http(node.anvil.url) })
    .extend(walletActions)
    .extend(publicActions)
  const mint = async (to: Hex, value: bigint, blocks: number) => {
    const hash = await chain.writeContract({
      chain: null,
      address: token,
      abi: parseAbi(['function mint(address, uint256)']),
      functionName: 'mint',
      args: [to, value],
    })
    await vi.waitFor(() => chain.getTransactionReceipt({ hash }), 30_000)
    await chain.mine({ blocks })
    return hash
  }
  old = await mint(bob, 77n, 300)
  for (const value of [100n, 200n, 300n, 400n, 500n, 600n, 7n]) await mint(ann, value, 9)
  writeFileSync(path.join(home, 'nodes.json'), JSON.stringify({ [CHAIN]: [node.url] }))
}, 120_000)
afterEach(() => {
  plan = GENEROUS
  vi.unstubAllEnvs()
  vi.restoreAllMocks()
})
afterAll(async () => {
  await node?.close()
  rmSync(home, { recursive: true })
})

const graphOf = (brick: string, config: GraphNode['config']): Graph => ({
  ...emptyGraph(),
  nodes: [{ id: 'trigger', brick, version: 1, config: { chain: CHAIN, ...config }, position: { x: 0, y: 0 } }],
})
const transfers = (where: Record<string, string>) =>
  graphOf('chain-event', {
    contract: token,
    event: 'Transfer(address indexed from, address indexed to, uint256 value)',
    decimals: 0,
    where,
  })

function look(graph: Graph, past: LookBack['past'] = 'newest') {
  const nodes = [{ id: CHAIN, rpcUrls: [node.url] }]
  const outside = withChainReads(
    { request: () => Promise.reject(new Error('Only the chain is asked.')) },
    { nodes, clock: { nowMs: Date.now } },
  )
  return lookBack({ graph, catalogue: catalogueOf(bricks), http: outside, past })
}

async function dryRun(graph: Graph, ...flags: string[]): Promise<string> {
  const file = path.join(home, 'graph.json')
  writeFileSync(file, JSON.stringify(graph))
  vi.stubEnv('PHAT_DIR', home)
  vi.stubEnv('CHAIN_RPC_URL', undefined)
  vi.spyOn(console, 'error').mockReturnValue()
  const log = vi.spyOn(console, 'log').mockReset().mockReturnValue()
  expect(await command.run([file, '--committee', '1', ...flags])).toBe(0)
  return log.mock.calls.join('\n')
}

it.each([10_000, 10, 5])('lists the newest events that pass the filter at a node that searches %i blocks', async (blocks) => {
  plan = { ...plan, blocks }
  const { found, note } = await look(transfers({ to: ann, value: '>= 100' }))
  expect(found.map(({ values }) => values.value)).toEqual(['600', '500', '400', '300', '200'])
  expect(note).toContain('excluded at least 1.')
})

it('gives up after thirty searches, and finds an older event by its transaction', async () => {
  const graph = transfers({ to: bob })
  expect((await look(graph)).found).toHaveLength(1)
  plan = { ...plan, blocks: 10 }
  node.forget()
  await expect(dryRun(graph, '--past', 'newest')).rejects.toThrow(/^No event in blocks \d+ to \d+ passes the filter/)
  // One more request checks whether the trigger can fire at all.
  expect(node.asked.get('eth_getLogs')).toBe(30 + 1)
  expect(JSON.parse(await dryRun(graph, '--past', old, '--json'))).toMatchObject({
    start: { kind: 'wakes' },
    quorum: { got: 1 },
    observations: [{ judged: 'inlier' }],
    steps: { trigger: { outputs: { value: '77', transaction: old } } },
  })
})

it('keeps what it found where the node has no older blocks', async () => {
  plan = { ...plan, oldest: 300 }
  const { found, note } = await look(transfers({ value: '600' }))
  expect(found).toHaveLength(1)
  expect(note).toMatch(/Older blocks could not be searched: .*pruned/)
})

it('says that the sample is made up, and that an event fails the filter by a topic or by its data', async () => {
  expect(await dryRun(transfers({}))).toContain('Started with a sample event')
  for (const graph of [transfers({ to: ann }), transfers({ value: '> 77' })])
    expect(await dryRun(graph, '--past', old)).toContain('The event does not pass the trigger’s filter. A deployment would not run.')
})

it('tells the value now with its side, and the newest block that counts', async () => {
  const below = async (line: string) =>
    (await look(graphOf('chain-threshold', { mode: 'balance', account: ann, when: 'below', line }))).found
  expect(await below('10')).toMatchObject([{ values: { value: '3' }, wakes: true }])
  expect(await below('2')).toMatchObject([{ values: { value: '3' }, wakes: false }])
  expect(await dryRun(graphOf('new-block', { everyBlocks: 100 }), '--past', 'newest')).toContain('Started with block 300.')
})

it('says why nothing can be looked for', async () => {
  await expect(dryRun(transfers({}), '--past', '0x12')).rejects.toThrow('--past takes “newest” or a transaction hash')
  await expect(look(transfers({}), idOf('never sent'))).rejects.toMatchObject({ code: 'transaction_unknown' })
  await expect(look(transfers({ nobody: '1' }))).rejects.toThrow(/does not compile.*nobody/)
  await expect(look(graphOf('new-block', {}), old)).rejects.toThrow('This trigger does not watch events')
  await expect(look(graphOf('manual', {}))).rejects.toThrow('This workflow has no chain trigger.')
})
