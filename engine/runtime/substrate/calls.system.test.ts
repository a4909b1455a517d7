import type { Hex } from 'viem'
import { afterAll, beforeAll, describe, expect, test, vi } from 'vitest'
import { systemClock } from '../../adapters/clock/system-clock'
import { createJournal } from '../../adapters/prisma/journal'
import { recoverSigner } from '../../adapters/vault'
import { signerOf } from '../../adapters/vault/keys'
import { readCounter, readOperation, readProxies } from '../../protocol/polkadot/account-state'
import { accountOfKey, blake2b256, multisigAccount, publicKeyOf } from '../../protocol/polkadot/accounts'
import { dialectOf } from '../../protocol/polkadot/dialect'
import { account, encodeCall } from '../../protocol/polkadot/encode-call'
import { callOfIntent } from '../../protocol/polkadot/intent-call'
import { holdersOf } from '../../protocol/polkadot/proxies'
import { NO_COLLECTION } from '../../protocol/polkadot/proxy-record'
import type { ProposalPlan } from '../../protocol/polkadot/records'
import type { ExtrinsicRequest, Intent } from '../../protocol/polkadot/request'
import { epochMs } from '../../protocol/schedule/due'
import type { SimulatedDeps } from '../member/deps'
import { signExtrinsicAsMember } from '../member/sign-extrinsic'
import { loadSignedVersion } from '../runs/load'
import { minerOf, testKey } from '../testing/saved-chain.fixture'
import { keysOf } from './committees'
import { accountOf, CHAIN, openSubstrateLab, payingGraph, type SubstrateLab, TOKEN } from './substrate.fixture'

type Delivery = Extract<Intent, { kind: 'deliver' }>

describe('a payment by a Substrate call', { timeout: 240_000 }, () => {
  const payee = testKey('payee')
  let lab: SubstrateLab
  let deployment: Hex
  let deps: SimulatedDeps
  const paid = async () => Number((await lab.balance(payee)).free / TOKEN)

  /** Starts a run, and returns its proposal before any block has included the opening. */
  async function propose(price: string) {
    const run = await lab.start(deployment, price)
    await lab.pending('open')
    const proposal = (await lab.store.activeProposals(CHAIN)).find((one) => one.run === run)
    if (proposal?.plan.intent.kind !== 'deliver') throw new Error('The run was not proposed.')
    return { run, plan: proposal.plan, intent: proposal.plan.intent }
  }

  /** Asks a member to open a call, as a coordinator that can say anything. */
  async function ask({ members }: ProposalPlan, intent: Intent, change: Partial<ExtrinsicRequest> = {}) {
    const { deployment: named, version } = await loadSignedVersion(lab, deployment, 1)
    const { number, hash } = await lab.chain.final()
    const request = { chain: CHAIN, keys: keysOf({ members }), at: { number, hash }, nonce: 0, step: { kind: 'open', intent }, ...change }
    const { signedAct } = version
    return signExtrinsicAsMember({ deployment: named, signedAct, newestAct: signedAct, acceptances: [], request, worker: members[0] }, deps)
  }

  async function callOf(intent: Intent) {
    const holders = holdersOf(await readProxies(lab.chain, (await lab.account(deployment)).address, await lab.head()))
    return callOfIntent(intent, { metadata: await lab.metadata(), deployment, holders, controller: undefined, workers: undefined })
  }

  beforeAll(async () => {
    lab = await openSubstrateLab()
    await lab.installation.engine.start()
    deployment = await lab.deploy(await payingGraph(lab, payee))
    const journal = createJournal(lab.installation.settings.workersUrl)
    deps = {
      vault: lab.vault,
      substrateChains: new Map([[CHAIN, lab.chain]]),
      clock: { ...systemClock, sleep: async () => {} },
      recover: recoverSigner,
      journal,
    }
  }, 240_000)
  afterAll(async () => {
    await deps?.journal.close()
    await lab?.close()
  })

  test('a call that fails undoes the whole update and names the chain’s error, and Send again pays once the account has funds', async () => {
    const id = await lab.start(deployment, '1')
    const { run } = await lab.ended(id)
    expect(run.status).toBe('failed')
    expect(run.reason).toMatch(/rejected the update with (Balances\.InsufficientBalance|Token\.FundsUnavailable)/)
    expect([await lab.feed(deployment), await paid()]).toEqual([null, 0])

    await lab.node.transfer((await lab.account(deployment)).address, 100n * TOKEN)
    await lab.node.build()
    await lab.installation.engine.resendReports(lab.installation.owner.key, id)
    expect((await lab.ended(id)).run.status).toBe('settled')
    expect([await lab.feed(deployment), await paid()]).toEqual([1, 1])
  })

  test('members refuse what a dishonest coordinator changes', async () => {
    const { run, plan, intent } = await propose('2')
    await expect(ask(plan, intent)).resolves.toMatch(/^0x[0-9a-f]{130}$/)
    const [first, second] = intent.reports
    const withFirst = (change: object): Delivery => ({ ...intent, reports: [{ ...first, ...change }, second] })
    const stranger = publicKeyOf(signerOf(testKey('stranger')))
    const { counter, lastBlock, account: owner } = intent
    const refused: [Intent, RegExp, Partial<ExtrinsicRequest>?][] = [
      [withFirst({ payload: second.payload }), /payload of slot \d+ is not the attested one/],
      [withFirst({ signatures: Array(3).fill(first.signatures[0]) }), /Only 1 of 3 members attested/],
      [withFirst({ report: { ...first.report, validUntil: '9999999999999' } }), /Only 0 of 3 members attested/],
      [{ ...intent, reports: [first, first] }, /repeated or out of order/],
      [{ ...intent, counter: counter + 1 }, /follows update/],
      [{ ...intent, lastBlock: lastBlock + 100_000 }, /valid for too long/],
      [{ ...intent, account: { ...owner, address: payee } }, /not created by its founders/],
      [{ ...intent, account: { ...owner, collection: owner.collection + 1 } }, /collection does not belong/],
      [{ ...intent, account: { ...owner, collection: NO_COLLECTION } }, /follows update/],
      [intent, /proxies are not this committee/, { keys: [...keysOf(plan), stranger] }],
      [intent, /has not finalized block/, { at: { number: 1_000_000, hash: payee } }],
      [{ kind: 'handover', account: owner, counter, lastBlock, nextKeys: [stranger] }, /without its draw/],
      [{ kind: 'handover', account: owner, counter: null, lastBlock, nextKeys: [stranger] }, /already open/],
      [{ kind: 'close', account: owner }, /has not closed/],
      [{ kind: 'create_account' }, /Only the founders/],
    ]
    for (const [forged, reason, change] of refused) await expect(ask(plan, forged, change)).rejects.toThrow(reason)
    expect((await lab.ended(run)).run.status).toBe('settled')
    expect(await paid()).toBe(2)
  })

  test('a coordinator that asks twice is refused, and a quorum that replays the call pays nothing', async () => {
    const { run, plan, intent } = await propose('3')
    const call = await callOf(intent)
    await lab.ended(run)
    await expect(ask(plan, intent)).rejects.toThrow(/follows update/)
    await expect(ask(plan, { ...intent, counter: intent.counter + 1 })).rejects.toThrow(/already carried this run/)
    expect((await lab.approve(plan.members, deployment, call))?.execution?.error).toMatch(/^(Uniques\.Unknown|Nfts\.UnknownItem)/)
    expect([await lab.feed(deployment), await paid()]).toEqual([3, 3])
  })

  test('two approvals change nothing, and a third fails once a later update has been carried', async () => {
    const { run, plan, intent } = await propose('4')
    await lab.ended(run)
    const leftOver = await callOf({ ...intent, counter: intent.counter + 1 })
    await lab.approve(plan.members, deployment, leftOver, 2)
    const operation = await readOperation(lab.chain, multisigAccount(keysOf(plan), deployment), blake2b256(leftOver), await lab.head())
    expect(operation?.approvals).toHaveLength(2)
    expect(await paid()).toBe(4)
    await lab.ended(await lab.start(deployment, '5'))
    expect((await lab.approve(plan.members, deployment, leftOver, 1))?.execution?.error).toMatch(/Unknown/)
    expect([await lab.feed(deployment), await paid()]).toEqual([5, 5])
  })

  test('with nfts a call fails after its last block, and with uniques only a later update or a cancellation stops it', async () => {
    const { run, plan, intent } = await propose('6')
    await lab.ended(run)
    const late = await lab.approve(plan.members, deployment, await callOf({ ...intent, counter: intent.counter + 1, lastBlock: 1 }))
    const hasLastBlock = dialectOf(await lab.metadata()).pallet === 'Nfts'
    expect(late?.execution?.error ?? 'executed').toMatch(hasLastBlock ? /^Nfts\.MintEnded/ : /^executed/)
  })

  test('the same members cannot act for the account under another deployment’s multisig account', async () => {
    const { committee, collection } = await lab.account(deployment)
    const counter = await readCounter(lab.chain, collection, await lab.head())
    const { address, founderKeys, height, index } = await lab.account(deployment)
    const call = await callOf({ kind: 'close', account: { address, founderKeys, height, index } })
    await lab.node.fund(keysOf(committee).map(accountOfKey), 100n * TOKEN)
    expect((await lab.approve(committee.members, testKey('another deployment'), call))?.execution?.error).toMatch(/^Proxy\.NotProxy/)
    expect(await readCounter(lab.chain, collection, await lab.head())).toBe(counter)
  })

  test('a call for a user’s account costs nothing without the proxy, and fails for good if its proxy type filters it', async () => {
    const user = signerOf(testKey('user'))
    const other = testKey('other payee')
    await lab.node.fund([accountOf(user)], 100n * TOKEN)
    const delegated = await lab.deploy(await payingGraph(lab, other, { onBehalfOf: accountOf(user) }), 1)
    const delegate = account((await lab.account(delegated)).address)
    const proxyCall = async (name: string, type: string) =>
      lab.send(user, encodeCall(await lab.metadata(), 'Proxy', [name], { delegate, proxy_type: { type }, delay: 0 }))
    const resend = (id: Hex) => lab.installation.engine.resendReports(lab.installation.owner.key, id)

    const id = await lab.start(delegated, '7')
    const unsent = await lab.ended(id)
    expect(unsent).toMatchObject({ run: { status: 'failed' }, settlements: Array(2).fill({ status: 'abandoned', txHash: null }) })
    expect(unsent.run.reason).toContain('is not a proxy of')

    await proxyCall('add_proxy', 'NonTransfer')
    await resend(id)
    const { run } = await lab.ended(id)
    await expect(resend(id)).rejects.toMatchObject({ code: 'nothing_missing' })
    expect(run).toMatchObject({ status: 'partly_settled', reason: expect.stringMatching(/The call for your account failed with/) })
    expect([await lab.feed(delegated), (await lab.balance(other)).free]).toEqual([7, 0n])

    await proxyCall('remove_proxy', 'NonTransfer')
    await proxyCall('add_proxy', 'Any')
    expect((await lab.ended(await lab.start(delegated, '8'))).run.status).toBe('settled')
    expect((await lab.balance(other)).free).toBe(TOKEN)
  })

  // This test moves the time ahead, so it must stay the last one.
  test('an expired call pays once, whether it is completed before, beside or after the next run’s call', async () => {
    const { engine, anvil, clock } = lab.installation
    const realNow = Date.now
    let aheadMs = 0
    vi.spyOn(Date, 'now').mockImplementation(() => realNow() + aheadMs)
    async function pass(ms: number) {
      aheadMs += ms
      await minerOf(anvil.url).increaseTime({ seconds: Math.ceil(ms / 1_000) })
      await minerOf(anvil.url).mine({ blocks: 3 })
    }
    // Starting a new epoch keeps the daily handover out of the test.
    await pass(epochMs - (Date.now() % epochMs) + 10_000)
    // The workflow pays one token for each new price.
    const seller = testKey('seller')
    const graph = await payingGraph(lab, seller)
    const gate = { id: 'gate', brick: 'dedupe', version: 2, config: {}, position: { x: 0, y: 0 } }
    const wire = (from: string, fromPort: string, to: string, port: string) => ({
      from: { node: from, port: fromPort },
      to: { node: to, port },
    })
    const wires = [...graph.wires.slice(0, 3), wire('agree', 'value', 'gate', 'value'), wire('gate', 'pass', 'pay', 'run')]
    deployment = await lab.deploy({ ...graph, nodes: [...graph.nodes.filter(({ id }) => id !== 'write'), gate], wires })
    const { address, committee } = await lab.account(deployment)
    await lab.node.fund([address, ...keysOf(committee).map(accountOfKey)], 100n * TOKEN)
    const payments = async () => (await lab.balance(seller)).free / TOKEN
    const approve = (call: Uint8Array, count: number) => lab.approve(committee.members, deployment, call, count)

    /** Lets a run’s call expire, and then submits `count` approvals of it, as if they had been signed in time and withheld. */
    async function expire(price: string, count: number) {
      const { run, plan, intent } = await propose(price)
      const call = await callOf(intent)
      await pass(30 * 60_000)
      expect((await lab.ended(run)).run.status).toBe('failed')
      await lab.until(async () => (await lab.store.activeProposals(CHAIN)).length === 0)
      await approve(call, count)
      return { plan, intent, call }
    }

    // Before: one dishonest member can complete two approvals, so the next run waits, and then sees that its work is done.
    const first = await expire('1', 2)
    const waiting = await lab.start(deployment, '1')
    await lab.until(
      async () => {
        const { status, reason } = (await engine.getRun(waiting)).run
        return status === 'settling' || reason.includes('could repeat it')
      },
      { builds: false },
    )
    await approve(first.call, 1)
    await clock.advance(5_000)
    expect([(await lab.ended(waiting)).run.status, await payments()]).toEqual(['skipped', 1n])

    // Beside: with one approval the next run makes its own call. The expired one gets a dishonest approval, but no honest one.
    const second = await expire('2', 1)
    const { run } = await propose('2')
    await expect(ask(second.plan, second.intent)).rejects.toThrow(/report has expired/)
    await approve(second.call, 1)
    expect([(await lab.ended(run)).run.status, await payments()]).toEqual(['settled', 2n])

    // After: even a quorum’s approvals only execute a call that fails.
    expect((await approve(second.call, 1))?.execution?.error).toMatch(/Unknown|MintEnded/)
    expect(await payments()).toBe(2n)
  })
})
