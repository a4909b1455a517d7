import { type Hex, zeroHash } from 'viem'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { systemClock } from '../../adapters/clock/system-clock'
import { createJournal } from '../../adapters/prisma/journal'
import { recoverSigner } from '../../adapters/vault'
import { readAccountState, readProxies } from '../../protocol/polkadot/account-state'
import { accountOfKey, multisigAccount } from '../../protocol/polkadot/accounts'
import { estimateCosts } from '../../protocol/polkadot/costs'
import { receiverOf } from '../../protocol/polkadot/feed-value'
import { callOfIntent } from '../../protocol/polkadot/intent-call'
import { holdersOf } from '../../protocol/polkadot/proxies'
import type { ProposalPlan } from '../../protocol/polkadot/records'
import { transferCall } from '../../protocol/polkadot/step-call'
import { epochMs } from '../../protocol/schedule/due'
import type { Graph } from '../../workflow/graph/graph'
import { signExtrinsicAsMember } from '../member/sign-extrinsic'
import { loadSignedVersion } from '../runs/load'
import { targetReaderOf } from '../runs/target-reader'
import { deployGraph } from '../testing/installation.fixture'
import { minerOf, testKey } from '../testing/saved-chain.fixture'
import { type EngineChild, LIGHTWEIGHT, spawnEngine } from '../testing/spawn-engine.fixture'
import { keysOf } from './committees'
import { accountOf, CHAIN, controller, openSubstrateLab, payingGraph, type SubstrateLab, substrateTerms, TOKEN } from './substrate.fixture'

describe('on a runtime without an NFT pallet', { timeout: 240_000 }, () => {
  const payee = testKey('payee')
  let lab: SubstrateLab
  let engine: EngineChild | undefined
  let withFeed: Graph
  let deployment: Hex
  const state = async () => readAccountState(lab.chain, await lab.account(deployment), await lab.head())
  const paid = async () => (await lab.balance(payee)).free / TOKEN

  async function killEngine() {
    engine?.kill('SIGKILL')
    await engine?.ended
  }

  /** Runs an engine until it has killed itself at this point. */
  async function crashAt(point: string) {
    let signal: string | undefined
    engine = await spawnEngine(lab.installation.settings, point, LIGHTWEIGHT)
    void engine.ended.then((ended) => (signal = ended))
    expect(await lab.until(async () => signal)).toBe('SIGKILL')
  }

  /** Signs an action that has not expired by the engine’s clock, which these tests move. */
  function act(action: 'run' | 'close') {
    const { owner, clock, engine } = lab.installation
    return engine.act(owner.sign({ ...owner.act(action, deployment).act, expiryMs: clock.nowMs() + 600_000 }))
  }

  /** Asks a member to open a changed call, as a dishonest coordinator would. */
  async function ask({ members, intent }: ProposalPlan, change: object) {
    const {
      deployment: named,
      version: { signedAct },
    } = await loadSignedVersion(lab, deployment, 1)
    const { number, hash } = await lab.chain.final()
    const step = { kind: 'open', intent: { ...intent, ...change } }
    const request = { chain: CHAIN, keys: keysOf({ members }), at: { number, hash }, nonce: 0, step }
    const task = { deployment: named, signedAct, newestAct: signedAct, acceptances: [], request, worker: members[0] }
    const journal = createJournal(lab.installation.settings.workersUrl)
    const deps = { vault: lab.vault, substrateChains: new Map([[CHAIN, lab.chain]]), clock: systemClock, recover: recoverSigner, journal }
    return signExtrinsicAsMember(task, deps).finally(() => journal.close())
  }

  beforeAll(async () => {
    lab = await openSubstrateLab({ isRelayChain: true })
    withFeed = await payingGraph(lab, payee)
    engine = await spawnEngine(lab.installation.settings, undefined, LIGHTWEIGHT)
  }, 240_000)
  afterAll(async () => {
    await killEngine()
    await lab?.close()
  })

  test('a feed is refused at deployment', async () => {
    await expect(deployGraph(lab.installation, withFeed, 4, substrateTerms(withFeed))).rejects.toMatchObject({ code: 'feed_unsupported' })
  })

  test('a call is made once through kill -9 in each round, and a quorum that approves it again changes nothing', async () => {
    const nodes = withFeed.nodes.filter(({ id }) => id === 'start' || id === 'pay')
    const graph = { ...withFeed, nodes, wires: withFeed.wires.filter(({ to }) => to.node === 'pay') }
    deployment = await deployGraph(lab.installation, graph, 4, substrateTerms(graph))
    const { address, committee } = await lab.account(deployment)
    await killEngine()
    const { free, reserved } = await lab.balance(address)
    expect(free + reserved).toBeLessThanOrEqual((await estimateCosts(lab.chain, { n: 4, q: 3, feeds: 0, calls: 1 })).openingDeposit)
    await lab.node.transfer(address, 100n * TOKEN)
    const holders = holdersOf(await readProxies(lab.chain, address, await lab.node.build()))

    const { run } = await act('run')
    await crashAt('extrinsic.open')
    const [{ plan }] = await lab.store.activeProposals(CHAIN)
    await crashAt('extrinsic.approve')
    await crashAt('settlement.included')
    await lab.installation.engine.start()
    expect((await lab.ended(run)).run.status).toBe('settled')
    expect([await paid(), await state()]).toMatchObject([1n, { counter: 1, mark: { run } }])

    await expect(ask(plan, {})).rejects.toThrow(/follows update 0/)
    await expect(ask(plan, { counter: 1 })).rejects.toThrow(/already carried this run/)
    await lab.node.fund(keysOf(committee).map(accountOfKey), 100n * TOKEN)
    const call = callOfIntent(plan.intent, { metadata: await lab.metadata(), deployment, holders })
    expect((await lab.approve(committee.members, deployment, call))?.execution?.error).toMatch(/^Proxy\.NotFound/)
    expect(await paid()).toBe(1n)
  })

  test('an expired call has no verdict while one member could complete its approvals', async () => {
    const { address, collection, committee } = await lab.account(deployment)
    const reader = targetReaderOf({ chains: new Map(), substrateChains: new Map([[CHAIN, lab.chain]]) }, CHAIN)
    const observedAtMs = (await state()).mark.observedAtMs + 1
    const delivery = { chain: CHAIN, anchor: address, receiver: receiverOf(collection), observedAtMs, validUntilMs: 0 }
    const verdicts = []
    for (let approvals = 1; approvals <= 3; approvals++) {
      await lab.approve(committee.members, deployment, transferCall(await lab.metadata(), payee, 1n), 1)
      verdicts.push([await reader.wasDelivered({ run: zeroHash }, delivery), await reader.hasExpired(delivery)])
    }
    expect(verdicts).toEqual([
      [false, true],
      [undefined, false],
      [false, true],
    ])
  })

  test('a committee that a restore has lost is found from the chain, and hands the counter to the next', async () => {
    const { clock, anvil } = lab.installation
    const record = await lab.store.substrateAccount({ chain: CHAIN, deploymentId: deployment })
    await lab.store.saveSubstrateAccount({ ...record, committee: { members: [], version: 1, epoch: 0 } })
    await minerOf(anvil.url).increaseTime({ seconds: epochMs / 1000 })
    await minerOf(anvil.url).mine({ blocks: 3 })
    clock.shiftWallClock(epochMs)
    const { run } = await act('run')
    expect((await lab.ended(run)).run.status).toBe('settled')
    const { counter, proxies } = await state()
    const next = multisigAccount(keysOf((await lab.account(deployment)).committee), deployment)
    expect([await paid(), counter, holdersOf(proxies)?.committee]).toEqual([2n, 3, next])
  })

  test('closing leaves the controller', async () => {
    await act('close')
    await lab.until(async () => (await lab.account(deployment)).status === 'closed')
    expect(holdersOf((await state()).proxies)).toMatchObject({ committee: undefined, controller: accountOf(controller) })
  })
})
