// Safe calls from the published bytecode of Safe 1.4.1 and 1.5.0, signed by four nodes, on a chain whose finality lags.

import {
  type Address,
  concatHex,
  encodeFunctionData,
  encodePacked,
  type Hex,
  hexToBigInt,
  keccak256,
  pad,
  parseEther,
  size,
  slice,
  zeroAddress,
} from 'viem'
import { afterAll, describe, expect, test } from 'vitest'
import { encodeSafePayload } from '../../bricks/kit/safe/payload'
import { depositVaultAbi, quirkyTokenAbi } from '../../engine/contracts/test/receivers.gen'
import { encodeSettle } from '../../engine/protocol/settle/encode'
import { batchOf } from '../../engine/protocol/settle/safe-batch/batch'
import { outcomeOf } from '../../engine/runtime/runs/outcome'
import { openPayments, payeeOf } from '../../engine/runtime/runs/safe/payments.fixture'
import { type OwnerCall, openSafe, SAFE_OWNER } from '../../engine/runtime/testing/safe.fixture'
import { depositSettings, manualCallsGraph } from '../../engine/workflow/compile/safe-calls.fixture'
import { loadConsumers } from './consumers.fixture'

const contracts = await loadConsumers()
const payments = await openPayments()
afterAll(() => payments.close())
const { deps } = payments.coordinator

/** A Safe accepts this in place of a signature from the owner who sends the transaction. */
const APPROVAL = concatHex([pad(SAFE_OWNER), pad('0x00'), '0x01'])
const DELEGATE_CALL = 1

/** Creates a Safe through its factory. Its transactions go through MultiSendCallOnly, as the Transaction Builder’s do. */
const openPublishedSafe = (suffix: '' | '141') =>
  openSafe(payments.url, async ({ client, deploy, send }) => {
    const [{ abi, bytecode }, factory, multiSend] = [
      contracts[`Safe${suffix}`],
      contracts[`SafeProxyFactory${suffix}`],
      contracts[`MultiSendCallOnly${suffix}`],
    ]
    const setup = encodeFunctionData({
      abi,
      functionName: 'setup',
      args: [[SAFE_OWNER], 1n, zeroAddress, '0x', zeroAddress, zeroAddress, 0n, zeroAddress],
    })
    const data = encodeFunctionData({ abi: factory.abi, functionName: 'createProxyWithNonce', args: [await deploy(bytecode), setup, 0n] })
    const creation = { to: await deploy(factory.bytecode), data }
    const address = slice((await client.call(creation)).data ?? '0x', 12)
    await send(creation)
    const library = await deploy(multiSend.bytecode)
    const pack = ({ to, value = 0n, data }: OwnerCall) =>
      encodePacked(['uint8', 'address', 'uint256', 'uint256', 'bytes'], [0, to, value, BigInt(size(data)), data])
    async function exec(...calls: readonly OwnerCall[]) {
      const batch = encodeFunctionData({ abi: multiSend.abi, functionName: 'multiSend', args: [concatHex(calls.map(pack))] })
      const args = [library, 0n, batch, DELEGATE_CALL, 0n, 0n, 0n, zeroAddress, zeroAddress, APPROVAL]
      await send({ to: address, data: encodeFunctionData({ abi, functionName: 'execTransaction', args }) })
    }
    return { address, exec }
  })

describe.each([
  ['1.4.1', '141'],
  ['1.5.0', ''],
] as const)('Safe %s', (version, suffix) => {
  async function openVault() {
    const safe = await openPublishedSafe(suffix)
    const { address, token, vault, wallet } = safe
    const { readContract } = wallet.client
    expect(await readContract({ address, abi: contracts.Safe.abi, functionName: 'VERSION' })).toBe(version)
    const job = await payments.deploy(safe, manualCallsGraph(depositSettings({ safe: address, token, vault }), { amount: '5' }))
    const readState = async () => ({
      approved: await readContract({ address: token, abi: quirkyTokenAbi, functionName: 'allowance', args: [address, vault] }),
      deposited: await readContract({ address: vault, abi: depositVaultAbi, functionName: 'deposited', args: [address] }),
    })
    return { safe, job, readState }
  }

  test('approve and deposit happen together or not at all', async () => {
    const { safe, job, readState } = await openVault()
    await job.setUp()
    const setPaused = (value: boolean) =>
      safe.wallet.send({ to: safe.vault, data: encodeFunctionData({ abi: depositVaultAbi, functionName: 'setPaused', args: [value] }) })
    await setPaused(true)
    for (const _ of ['first', 'second']) expect((await job.run()).run.reason).toMatch(/Call 2 \(deposit\) .* “vault is paused”/)
    expect(await readState()).toEqual({ approved: 0n, deposited: 0n })
    await setPaused(false)
    expect((await job.run()).run.status).toBe('settled')
    expect(await readState()).toEqual({ approved: 0n, deposited: 5_000_000n })
    expect(await job.openItems(), 'a later deposit does not make up for those').toMatchObject([{ run: 1 }, { run: 2 }])
  })

  test('an outsider cannot reorder, starve or repeat the calls of a report', async () => {
    const { safe, job, readState } = await openVault()
    const { client, send } = safe.wallet
    // The report cannot be sent before the setup, so the outsider gets to it first.
    const { run } = await job.run()
    await job.setUp()
    const loaded = await job.load(run.id)
    const [signed] = (await outcomeOf(deps, loaded)).reports
    const batch = batchOf(signed)
    const signers = loaded.run.prepared.committee.members.map(({ address }) => address)
    const signatures = (await deps.store.attestations(run.id)).flatMap(({ slot, worker, signature }) =>
      slot === 0 ? { signer: worker, signature } : [],
    )
    const settle = (payload: Hex, report = signed.report) => ({
      to: signed.anchor,
      data: encodeSettle({ report, payload, signers, signatures }),
    })
    const attempt = (call: { to: Address; data: Hex; gas?: bigint }) =>
      client.call(call).then(
        ({ data }) => (data && hexToBigInt(data) === 1n ? 'delivered' : 'kept'),
        () => 'reverted',
      )

    const reordered = encodeSafePayload({ ...batch, items: batch.items.map((item) => ({ ...item, calls: item.calls.toReversed() })) })
    expect(await attempt(settle(reordered))).toBe('reverted')
    expect(await attempt(settle(reordered, { ...signed.report, payloadHash: keccak256(reordered) }))).toBe('reverted')
    expect(await attempt({ to: signed.receiver, data: signed.payload })).toBe('reverted')

    const results = new Set<string>()
    for (let gas = 50_000n; gas < 1_500_000n; gas += 7_000n) results.add(await attempt({ ...settle(signed.payload), gas }))
    expect([...results]).toEqual(['reverted', 'delivered'])

    for (const _ of ['first', 'repeated']) await send(settle(signed.payload))
    await job.until(run.id, (detail) => detail.run.status === 'settled', true)
    expect([await readState(), await job.openItems()]).toEqual([{ approved: 0n, deposited: 5_000_000n }, []])
  })

  test('a token that returns false undoes the coins that were sent before it', async () => {
    const safe = await openPublishedSafe(suffix)
    const to = payeeOf(Number(`9${suffix}`))
    const calls = [
      { action: 'pay', to, amount: '1', allowance: '5' },
      { action: 'transfer', contract: safe.token, decimals: 6, to, amount: '2', allowance: '5' },
    ]
    const job = await payments.deploy(safe, manualCallsGraph({ safe: safe.address, job: 'both', calls }))
    await job.setUp()
    const setReply = (reply: number) =>
      safe.wallet.send({ to: safe.token, data: encodeFunctionData({ abi: quirkyTokenAbi, functionName: 'setReply', args: [reply] }) })
    const balances = () => Promise.all([safe.wallet.client.getBalance({ address: to }), safe.tokensOf(to)])
    await setReply(2)
    expect((await job.run()).run).toMatchObject({ status: 'failed', reason: expect.stringMatching(/Call 2 .* the token returned false/) })
    expect(await balances()).toEqual([0n, 0n])
    await setReply(1)
    expect((await job.run()).run.status, 'a token that returns nothing is accepted').toBe('settled')
    expect(await balances()).toEqual([parseEther('1'), 2_000_000n])
  })

  test('the default gas is enough for the longest list, of new recipients', async () => {
    const safe = await openPublishedSafe(suffix)
    const job = await payments.deploy(safe, payments.listGraph(safe, { maxItems: 50 }))
    await job.setUp()
    const { run } = await job.run(Object.fromEntries(Array.from({ length: 50 }, (_, id) => [id, '1'])))
    expect([run.status, await safe.tokensOf(safe.address)]).toEqual(['settled', 950_000_000n])
  })

  test('an item in two replies is paid once, and a payment above the allowance becomes an open item', async () => {
    const safe = await openPublishedSafe(suffix)
    const job = await payments.deploy(safe)
    await job.setUp()
    await job.run({ 1: '10', 2: '20' })
    // A payment counts as skipped only once the final block is from a later second than its own.
    await payments.expire()
    const { run } = await job.run({ 2: '20', 3: '30' })
    expect(await job.result(run.id)).toMatchObject({ kind: 'delivered', outputs: { paid: ['3'], skipped: ['2'] } })
    expect((await job.run({ 3: '30', 4: '1', 5: '940' })).run.status).toBe('settled')
    expect(await job.openItems()).toMatchObject([{ reason: expect.stringMatching(/^Item “5”: .* allowance has 939 left/) }])
    expect(await Promise.all([1, 2, 3, 4, 5].map((id) => safe.tokensOf(payeeOf(id))))).toEqual([
      10_000_000n,
      20_000_000n,
      30_000_000n,
      1_000_000n,
      0n,
    ])
  })
})
