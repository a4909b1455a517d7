import { concatHex, createTestClient, type Hex, http, parseEther, parseGwei, toFunctionSelector, zeroAddress } from 'viem'
import { afterAll, assert, beforeAll, describe, expect, test, vi } from 'vitest'
import type { ChainSettings, Quote } from '@/app/_schemas'
import { handlers } from '@/app/_server/api/handlers'
import { fundLocal } from '@/engine/adapters/evm'
import type { OpStackFees } from '@/engine/adapters/evm/op-stack-fees.fixture'
import { type Charge, type ProfiledNode, startProfiledNode } from '@/engine/adapters/evm/profiled-node.fixture'
import type { DeploymentTerms, Graph } from '@/engine/core'
import { deployGraph, feedGraph, type Installation, pressRun } from '@/engine/runtime/testing/installation.fixture'
import { type ChainProfile, PROFILES, profileOf } from '@/engine/server'
import { ask } from '../test-api'
import { serveInstallation } from '../testing/installed.fixture'
import { presets } from './chain-presets'

vi.setConfig({ testTimeout: 300_000, hookTimeout: 600_000 })

const longPoll = { timeout: 280_000, interval: 250 }
const SIGNATURE = 'setPrice(uint256 value)'
const RECEIVER = `0x${'ab'.repeat(20)}` as const
/** Runtime code that accepts only `setPrice`, counts its calls and fills a new storage slot in each. */
const RECEIVER_CODE = concatHex(['0x5f3560e01c63', toFunctionSelector(SIGNATURE), '0x146011575f5ffd5b5f54600101805f55805500'])
/** At this L1 price, the data fee is about half of a write’s cost at OP Mainnet’s usual base fee. */
const L1_FEE: OpStackFees = { l1ByteWei: parseGwei('0.15') }
const OP_STACK: readonly ChainProfile[] = [PROFILES.base, PROFILES.baseSepolia, PROFILES.optimism, PROFILES.optimismSepolia]

interface Chain {
  id: string
  name: string
  profile: ChainProfile
  opStack?: OpStackFees | undefined
}

const chains: Chain[] = [
  ...presets.map(({ id, name }) => {
    const profile = profileOf(id)
    assert(profile)
    return { id, name, profile, opStack: OP_STACK.includes(profile) ? L1_FEE : undefined }
  }),
  {
    ...{
      id: 'eip155:7331',
      name: 'a chain with an operator fee',
      profile: { ...PROFILES.base, chainId: 7_331, minTipWei: PROFILES.arbitrum.minTipWei },
    },
    opStack: { ...L1_FEE, operator: { upgrade: 'jovian', scalar: 50_000n, constant: parseGwei('300') } },
  },
]

/** A deployment, with what its quote is requested for. */
interface Deployed {
  id: Hex
  graph: Graph
  terms: Pick<DeploymentTerms, 'targets' | 'chains'>
}

let installation: Installation
const nodes = new Map<string, ProfiledNode>()
const deployments = new Map<string, Deployed[]>()

function nodeOf(id: string): ProfiledNode {
  const node = nodes.get(id)
  assert(node)
  return node
}

const listSettings = async () => (await ask<{ chains: ChainSettings[] }>(handlers.listChainSettings)).body.chains
const settingsOf = async (id: string) => (await listSettings()).find((chain) => chain.id === id)

/** Adds a chain as an admin does, and sends exactly the funds that its setup asks for. */
async function addChain({ id, name }: Chain) {
  const { url, anvil } = nodeOf(id)
  expect(await ask(handlers.addChain, { method: 'POST', body: { name, rpcUrls: [url] } })).toMatchObject({ status: 202 })
  const accounts = await vi.waitUntil(async () => {
    const found = (await settingsOf(id))?.setup?.accounts
    return found?.length === 2 && found
  }, longPoll)
  for (const { address, neededWei } of accounts) await fundLocal(anvil.url, address, BigInt(neededWei))
  await createTestClient({ mode: 'anvil', transport: http(anvil.url) }).setCode({ address: RECEIVER, bytecode: RECEIVER_CODE })
}

beforeAll(async () => {
  await Promise.all(chains.map(async ({ id, profile, opStack }) => nodes.set(id, await startProfiledNode(profile, opStack))))
  const allow = [...nodes.values()].map(({ url }) => new URL(url).host)
  installation = await serveInstallation({ isRunning: false, allow })
  installation.settings.allow.push(...allow)
  await installation.engine.start()
  await Promise.all(chains.map(addChain))
})
afterAll(async () => {
  await installation?.close()
  await Promise.all([...nodes.values()].map((node) => node.close()))
})

function workflowOf(chain: string, kind: 'feed' | 'call', generation: 1 | 2, keepsAll = true): Omit<Deployed, 'id'> {
  const feed = feedGraph(installation.source.origin)
  const write = { brick: 'contract-write', version: 2, config: { signature: SIGNATURE, decimalsOf: { value: 8 } } }
  const call = { ...feed, name: 'A call', nodes: feed.nodes.map((node) => (node.id === 'write' ? { ...node, ...write } : node)) }
  const targets = { write: [{ chain, contract: kind === 'feed' ? ('feed' as const) : RECEIVER }] }
  const chains = { [chain]: { controller: zeroAddress, ...(keepsAll && { keepsAll }) } }
  return { graph: kind === 'feed' ? feed : call, terms: { targets, ...(generation === 2 && { chains }) } }
}

async function quote({ graph, terms }: Omit<Deployed, 'id'>) {
  const body = { graph, ...terms, committee: { n: 4, minConfidence: 5 } }
  const reply = await ask<Quote>(handlers.quote, { method: 'POST', body })
  assert(reply.body.costs?.[0], JSON.stringify(reply.body))
  return reply.body.costs[0]
}

/** Waits until a run has settled. Only the wait for the chain is fast-forwarded, so members keep their full time to respond. */
async function untilSettled(run: Hex) {
  const { engine, clock } = installation
  const ended = await vi.waitUntil(
    async () => {
      const detail = await engine.getRun(run)
      if (detail.run.status === 'settling') await clock.advance(1_000)
      return detail.run.endedMs !== null && detail
    },
    { ...longPoll, interval: 10 },
  )
  expect(ended.run.status, ended.run.reason).toBe('settled')
  expect(ended.settlements).toMatchObject([{ delivered: true }])
  return ended.settlements[0]?.txHash
}

const totalWei = (charges: readonly Charge[]) => charges.reduce((sum, { wei }) => sum + wei, 0n)

/** Asserts that a quote is within 10 % of what was charged. `PHAT_TEST_RATIOS=1` prints every ratio. */
function expectQuoted(what: string, quotedWei: string | null | undefined, charges: readonly Charge[]) {
  const ratio = Number(quotedWei) / Number(totalWei(charges))
  if (process.env.PHAT_TEST_RATIOS) console.log(`${what}: ${ratio.toFixed(3)}`)
  expect.soft(Math.abs(ratio - 1), `${what} is quoted at ${ratio} times its charge`).toBeLessThanOrEqual(0.1)
}

/** Deploys a workflow, and compares all transactions of its first run with the quote for a first write. */
async function deployAndRun({ id: chain, name }: Chain, workflow: Omit<Deployed, 'id'>): Promise<Deployed> {
  const { charges } = nodeOf(chain)
  const [before, { weiPerFirstWrite }] = [charges.length, await quote(workflow)]
  const id = await deployGraph(installation, workflow.graph, 4, { ...workflow.terms, validityMs: 600_000 })
  await untilSettled(await pressRun(installation, id))
  expectQuoted(`${name}, ${workflow.graph.name}, first write`, weiPerFirstWrite, charges.slice(before))
  return { ...workflow, id }
}

/** Runs a deployment again, and compares its settlement with the quote for a later write. */
async function runAgain({ id: chain, name }: Chain, deployed: Deployed, when: string) {
  const { weiPerWrite } = await quote(deployed)
  const hash = await untilSettled(await pressRun(installation, deployed.id))
  const charges = nodeOf(chain).charges.filter((charge) => charge.hash === hash)
  expectQuoted(`${name}, ${deployed.graph.name}, ${when}`, weiPerWrite, charges)
}

test.each(chains)('$name is set up with the funds that it asks for, and settles a feed and a call at its usual fee', async (chain) => {
  const { id, profile } = chain
  const { anvil, charges } = nodeOf(id)
  await expect.poll(() => settingsOf(id), longPoll).toMatchObject({ state: 'ready', secondGenerationSetup: null })
  if (profileOf(id)) expect((await settingsOf(id))?.settings?.finality.tag).toBe(profile.finality.value.tag)
  const { relayer } = await vi.waitUntil(() => installation.engine.chains.get(id), longPoll)
  await fundLocal(anvil.url, relayer, parseEther('1000'))
  const deployed = [await deployAndRun(chain, workflowOf(id, 'feed', 2)), await deployAndRun(chain, workflowOf(id, 'call', 2))]
  deployments.set(id, deployed)
  for (const one of deployed) await runAgain(chain, one, 'usual fee')
  expect(charges.filter(({ isSuccess }) => !isSuccess)).toEqual([])
})

describe('where unused gas is charged', () => {
  const avalanche = chains.find(({ profile }) => profile === PROFILES.avalanche)
  assert(avalanche)

  test('a feed pays only for the gas that it uses, also behind pending writes and from its 17th round on', async () => {
    const node = nodeOf(avalanche.id)
    const feed = await deployAndRun(avalanche, workflowOf(avalanche.id, 'feed', 2, false))
    const before = node.charges.length
    for (let round = 2; round <= 14; round++) await untilSettled(await pressRun(installation, feed.id))
    // Rounds 15 to 18 are all simulated as round 15, although the last two overwrite a storage slot instead of filling one.
    await node.hold(true)
    const runs: Hex[] = []
    while (runs.length < 4) {
      const run = await pressRun(installation, feed.id)
      await vi.waitUntil(async () => (await installation.engine.getRun(run)).settlements[0]?.status === 'broadcast', longPoll)
      runs.push(run)
    }
    await node.hold(false)
    for (const run of runs) await untilSettled(run)
    await runAgain(avalanche, feed, 'round 19')
    expect(node.charges.slice(before).filter(({ gasLimit, gasUsed }) => gasLimit > 2n * gasUsed)).toEqual([])
  })

  test.each(['feed', 'call'] as const)('the quote of a first-generation %s is right too', async (kind) => {
    await runAgain(avalanche, await deployAndRun(avalanche, workflowOf(avalanche.id, kind, 1)), 'first generation')
  })
})

test('a budget counts the operator fee', async () => {
  const { charges } = nodeOf('eip155:7331')
  const relayer = installation.engine.chains.get('eip155:7331')?.relayer.toLowerCase()
  // The relayer’s first three transactions belong to the setup, which has a limit of its own.
  const chargedWei = totalWei(charges.filter(({ from }) => from === relayer).slice(3))
  const { spentWei } = await installation.engine.viewBudgets('eip155:7331')
  expect(Number(spentWei) / Number(chargedWei)).toBeCloseTo(1, 5)
})

describe('at the peak fee', () => {
  beforeAll(() => Promise.all(chains.map(({ id, profile }) => nodeOf(id).setBaseFee(profile.peakBaseFeeWei.value))))

  test.each(chains)('$name settles a feed and a call with its default settings', async (chain) => {
    const { id, profile } = chain
    const priceWei = profile.peakBaseFeeWei.value + profile.minTipWei.value
    const [feed, call] = deployments.get(id) ?? []
    assert(feed && call)
    // The web app and the engine each cache the gas price.
    await expect.poll(async () => (await quote(feed)).gasPriceWei, longPoll).toBe(String(priceWei))
    await expect.poll(() => installation.engine.chains.get(id)?.gasPriceWei(), longPoll).toBe(priceWei)
    for (const deployed of [feed, call]) await runAgain(chain, deployed, 'peak fee')
    // Only a node can tell its fee cap. Every other rule must be met by the first attempt.
    expect(nodeOf(id).rejections.filter((message) => !message.includes('exceeds the configured cap'))).toEqual([])
  })
})
