import { readFileSync } from 'node:fs'
import { type Address, concatHex, encodeDeployData, encodeFunctionData, type Hex, isHex, slice, zeroAddress } from 'viem'
import { expect, test } from 'vitest'
import { DAY_S, isDelivered, type Keys, keysOf } from '@/engine/contracts/anchor-lab.fixture'
import { createGroupLab, type GroupLab, MAIN } from '@/engine/contracts/group-lab.fixture'
import { succeeded } from '@/engine/contracts/memory-chain.fixture'
import { type Consumers, loadConsumers } from './consumers.fixture'

/** Safe wants its owners’ signatures in the order of their addresses. */
const OWNERS = keysOf('safe owner', 3).toSorted((a, b) => (a.address < b.address ? -1 : 1))
const manual = readFileSync(new URL('../../docs/reference/feed-groups.md', import.meta.url), 'utf8')

/** Returns the calldata that the manual tells a multisig’s owners to paste. */
function calldataTo(action: 'freeze' | 'unfreeze'): Hex {
  const data = new RegExp(`^\\| ${action} \\| \`(\\w+)\``, 'm').exec(manual)?.[1]
  if (!isHex(data)) throw new Error(`The manual has no calldata to ${action} a group.`)
  return data
}

/** Creates a 2-of-3 Safe through Safe’s own factory, as its app does. */
async function createSafe(lab: GroupLab, { Safe: { abi, bytecode }, SafeProxyFactory: factory }: Consumers) {
  const owners = OWNERS.map(({ address }) => address)
  const setup = encodeFunctionData({
    abi,
    functionName: 'setup',
    args: [owners, 2n, zeroAddress, '0x', zeroAddress, zeroAddress, 0n, zeroAddress],
  })
  const data = encodeFunctionData({ abi: factory.abi, functionName: 'createProxyWithNonce', args: [await lab.deploy(bytecode), setup, 0n] })
  const address = slice(succeeded(await lab.send({ to: await lab.deploy(factory.bytecode), data })).returned, 12)
  const call = (functionName: string, ...args: unknown[]) => ({ to: address, data: encodeFunctionData({ abi, functionName, args }) })

  async function execute(signers: Keys, to: Address, calldata: Hex) {
    const transaction = [to, 0n, calldata, 0, 0n, 0n, 0n, zeroAddress, zeroAddress]
    const hash = await lab.call(call('getTransactionHash', ...transaction, BigInt(await lab.call(call('nonce')))))
    return lab.send(call('execTransaction', ...transaction, concatHex(signers.map((signer) => signer.sign(hash)))))
  }
  return { address, execute }
}

test('a 2-of-3 Safe freezes a group, reports that were signed before never write, and Chainlink’s FeedConsumer reads the feed', async () => {
  const contracts = await loadConsumers()
  const lab = await createGroupLab()
  const safe = await createSafe(lab, contracts)
  succeeded(await lab.proposeMove(lab.group, lab.forwarderOf(MAIN), safe.address))
  lab.advance(2 * DAY_S)
  succeeded(await lab.move(lab.group))

  const [eth, btc] = [await lab.deployFeed(), await lab.deployFeed()]
  const { abi, bytecode } = contracts.FeedConsumer
  const consumer = await lab.deploy(encodeDeployData({ abi, bytecode, args: [eth] }))
  const latestRoundData = () => lab.read({ address: consumer, abi, functionName: 'latestRoundData' })
  function signPrice(answer: bigint) {
    lab.advance(10)
    return lab.sign([
      { feed: btc, answer: 30n * answer },
      { feed: eth, answer },
    ])
  }

  expect(isDelivered(await lab.toAnchor(signPrice(2_000n).settle))).toBe(true)
  const firstRound = [1n, 2_000n, BigInt(lab.nowS()), BigInt(lab.nowS()), 1n]
  expect(await latestRoundData()).toEqual(firstRound)
  const [sentDuringFreeze, heldBack] = [signPrice(1n), signPrice(2n)]

  // GS020 is Safe’s error for too few signatures.
  expect(await safe.execute(OWNERS.slice(0, 1), lab.group, calldataTo('freeze'))).toEqual({ ok: false, error: 'GS020' })
  expect(await lab.setFrozen(true, OWNERS[0]?.address)).toEqual({ ok: false, error: 'OnlyController' })
  expect(await safe.execute(OWNERS.slice(0, 2), lab.group, calldataTo('freeze'))).toMatchObject({
    events: [{ eventName: 'Frozen', args: { isFrozen: true } }],
  })

  const notDelivered = { events: [{ eventName: 'Settled', args: { delivered: false } }] }
  expect(await lab.toAnchor(sentDuringFreeze.settle)).toMatchObject(notDelivered)
  expect(await lab.toAnchor(sentDuringFreeze.redeliver)).toEqual({ ok: false, error: 'DeliveryFailed' })
  const signedDuringFreeze = signPrice(3n)

  expect(await safe.execute(OWNERS.slice(1), lab.group, calldataTo('unfreeze'))).toMatchObject({
    events: [{ eventName: 'Frozen', args: { isFrozen: false } }],
  })
  for (const { settle } of [heldBack, signedDuringFreeze]) expect(await lab.toAnchor(settle)).toMatchObject(notDelivered)
  for (const { redeliver } of [sentDuringFreeze, heldBack, signedDuringFreeze])
    expect(await lab.toAnchor(redeliver)).toEqual({ ok: false, error: 'DeliveryFailed' })
  expect(await latestRoundData()).toEqual(firstRound)
  expect(await lab.latestRound(btc)).toBe(1)

  expect(isDelivered(await lab.toAnchor(signPrice(2_100n).settle))).toBe(true)
  expect(await latestRoundData()).toEqual([2n, 2_100n, BigInt(lab.nowS()), BigInt(lab.nowS()), 2n])
})
