import { concatHex, createTestClient, type Hex, http, parseEther, toFunctionSelector, zeroAddress } from 'viem'
import { assert, expect, vi } from 'vitest'
import type { ChainSettings, Quote } from '@/app/_schemas'
import { handlers } from '@/app/_server/api/handlers'
import { fundLocal } from '@/engine/adapters/evm'
import type { OpStackFees } from '@/engine/adapters/evm/op-stack-fees.fixture'
import { type Charge, type ProfiledNode, startProfiledNode } from '@/engine/adapters/evm/profiled-node.fixture'
import { startPollLoop } from '@/engine/runtime/async/poll-loop'
import { deployGraph, feedGraph, type Installation, pressRun } from '@/engine/runtime/testing/installation.fixture'
import type { ChainProfile } from '@/engine/server'
import { installation as served } from '../installation'
import { ask } from '../test-api'
import { serveInstallation } from './installed.fixture'

const longPoll = { timeout: 400_000, interval: 500 }
const SIGNATURE = 'setPrice(uint256 value)'
const RECEIVER = `0x${'ab'.repeat(20)}` as const
/** Runtime code that accepts only `setPrice`, counts its calls and fills a new storage slot in each. */
const RECEIVER_CODE = concatHex(['0x5f3560e01c63', toFunctionSelector(SIGNATURE), '0x146011575f5ffd5b5f54600101805f55805500'])

/** A quote divided by what the chain then charged. */
export interface Comparison {
  what: string
  ratio: number
}

export type ProfiledChain = ReturnType<typeof driveChain>

/** Each poll lists every chain. With many chains, frequent polls leave the setups no CPU time on a slow machine. */
const settingsPoll = { ...longPoll, interval: 3_000 }

export const totalWei = (charges: readonly Charge[]): bigint => charges.reduce((sum, { wei }) => sum + wei, 0n)

/** Serves an installation that may add a chain for each profile, behind a node that enforces it. */
export async function openProfiledChains(specs: readonly { profile: ChainProfile; opStack?: OpStackFees | undefined }[]) {
  const nodes = await Promise.all(specs.map(async ({ profile, opStack }) => ({ profile, node: await startProfiledNode(profile, opStack) })))
  const allow = nodes.map(({ node }) => new URL(node.url).host)
  const installation = await serveInstallation({ isRunning: false, allow })
  installation.settings.allow.push(...allow)
  await installation.engine.start()
  const runner = createRunner(installation)
  // Runs wait while their chain counts as stalled, so every chain gets blocks as the engine’s clock advances.
  const mining = startPollLoop({ clock: installation.clock, onError: console.error }, async () => {
    await Promise.all(nodes.map(({ node }) => node.mine()))
    return 50_000
  })
  return {
    engine: installation.engine,
    untilSettled: runner.untilSettled,
    chains: nodes.map(({ profile, node }) => driveChain(installation, runner, profile, node)),
    async close() {
      await mining.stop()
      await installation.close()
      await Promise.all(nodes.map(({ node }) => node.close()))
    },
  }
}

/** Lets many chains share one owner and one clock. */
function createRunner({ engine, clock }: Installation) {
  let queue: Promise<unknown> = Promise.resolve()
  /** The runs that members are still working on. The clock is not advanced while there is one, so they keep their full time to respond. */
  const observing = new Set<Hex>()
  let advancing: Promise<void> | undefined

  /** Runs one act at a time, because an owner’s nonces must arrive in order. */
  function inTurn<Result>(act: () => Promise<Result>): Promise<Result> {
    const result = queue.then(act)
    queue = result.catch(() => {})
    return result
  }

  /** Waits until a run has settled, fast-forwarding the wait for its chain, and returns its transaction’s hash. */
  async function untilSettled(run: Hex) {
    observing.add(run)
    async function poll() {
      const detail = await engine.getRun(run)
      const hasEnded = detail.run.endedMs !== null
      if (hasEnded || detail.run.status === 'settling') observing.delete(run)
      if (hasEnded) return detail
      if (observing.size === 0) advancing ??= clock.advance(2_000).finally(() => (advancing = undefined))
      await advancing
      return undefined
    }
    const { run: ended, settlements } = await vi.waitUntil(poll, { ...longPoll, interval: 200 })
    expect(ended.status, ended.reason).toBe('settled')
    expect(settlements).toMatchObject([{ delivered: true }])
    return settlements[0]?.txHash
  }

  return { inTurn, untilSettled }
}

function driveChain(installation: Installation, runner: ReturnType<typeof createRunner>, profile: ChainProfile, node: ProfiledNode) {
  const { engine, source } = installation
  const id = `eip155:${profile.chainId}`
  const settings = async () => (await ask<{ chains: ChainSettings[] }>(handlers.listChainSettings)).body.chains.find((one) => one.id === id)

  /** Adds the chain as an admin does, and sends exactly the funds that its setup asks for. The accounts get more once the chain is ready. */
  async function setUp() {
    const added = await ask(handlers.addChain, { method: 'POST', body: { name: profile.name, rpcUrls: [node.url] } })
    expect(added).toMatchObject({ status: 202 })
    const accountsOf = async () => (await settings())?.setup?.accounts ?? []
    await vi.waitUntil(async () => (await accountsOf()).length === 2, settingsPoll)
    const accounts = await accountsOf()
    for (const { address, neededWei } of accounts) await fundLocal(node.anvil.url, address, BigInt(neededWei))
    await createTestClient({ mode: 'anvil', transport: http(node.anvil.url) }).setCode({ address: RECEIVER, bytecode: RECEIVER_CODE })
    await vi.waitFor(async () => expect(await settings()).toMatchObject({ state: 'ready', secondGenerationSetup: null }), settingsPoll)
    await vi.waitUntil(() => engine.chains.has(id), longPoll)
    for (const { address } of accounts) await fundLocal(node.anvil.url, address, parseEther('1000'))
  }

  function workflow(kind: 'feed' | 'call', generation: 1 | 2, { keepsAll = true } = {}) {
    const feed = feedGraph(source.origin)
    const call = { brick: 'contract-write', version: 2, config: { signature: SIGNATURE, decimalsOf: { value: 8 } } }
    const graph = { ...feed, nodes: feed.nodes.map((one) => (one.id === 'write' && kind === 'call' ? { ...one, ...call } : one)) }
    const terms = {
      targets: { write: [{ chain: id, contract: kind === 'feed' ? ('feed' as const) : RECEIVER }] },
      ...(generation === 2 && { chains: { [id]: { controller: zeroAddress, ...(keepsAll && { keepsAll }) } } }),
    }
    let deployment: Hex = '0x'
    const press = () => runner.inTurn(() => pressRun(installation, deployment))
    async function quote() {
      const { body } = await ask<Quote>(handlers.quote, {
        method: 'POST',
        body: { graph, ...terms, committee: { n: 4, minConfidence: 5 } },
      })
      assert(body.costs?.[0], JSON.stringify(body))
      return body.costs[0]
    }
    /** Waits for a quote that has amounts. A node that responds slowly on a loaded machine leaves them out. */
    const pricedQuote = () => vi.waitUntil(() => quote().then((cost) => cost.weiPerWrite !== null && cost), longPoll)
    const compare = (what: string, quotedWei: string | null, charges: readonly Charge[]): Comparison => ({
      what: `${kind}, ${what}`,
      ratio: Number(quotedWei) / Number(totalWei(charges)),
    })
    return {
      /** Deploys the workflow, and compares all transactions of its first run with the quote for a first write. */
      async runFirst() {
        const [before, { weiPerFirstWrite }] = [node.charges.length, await pricedQuote()]
        deployment = await runner.inTurn(() => deployGraph(installation, graph, 4, { ...terms, validityMs: 600_000 }))
        await runner.untilSettled(await press())
        return compare('first write', weiPerFirstWrite, node.charges.slice(before))
      },
      /** Runs it again, and compares the settlement with the quote for a later write. */
      async run(what: string) {
        const { weiPerWrite } = await pricedQuote()
        const hash = await runner.untilSettled(await press())
        return compare(
          what,
          weiPerWrite,
          node.charges.filter((charge) => charge.hash === hash),
        )
      },
      /** Starts a run, and waits only until its transaction is signed. */
      async start() {
        const run = await press()
        await vi.waitUntil(async () => (await engine.getRun(run)).settlements.length > 0, {
          ...longPoll,
          interval: 50,
        })
        return run
      },
    }
  }

  /** Changes the base fee, and waits until the gas prices that the web app and the engine have cached show it. */
  async function setBaseFee(wei: bigint) {
    await node.setBaseFee(wei)
    for (const { chains } of [served(), engine])
      await vi.waitUntil(
        async () =>
          (await chains
            .get(id)
            ?.gasPriceWei()
            .catch(() => null)) ===
          wei + profile.minTipWei.value,
        longPoll,
      )
  }

  return { id, profile, node, settings, setUp, workflow, setBaseFee }
}
