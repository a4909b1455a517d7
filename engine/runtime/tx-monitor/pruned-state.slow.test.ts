import { createWalletClient, type Hex, http, zeroAddress } from 'viem'
import { privateKeyToAccount } from 'viem/accounts'
import { afterAll, afterEach, beforeAll, expect, test, vi } from 'vitest'
import { FINALITY_LAG } from '../../adapters/evm/full-node.fixture'
import { type PublicNode, refuse } from '../../adapters/evm/public-node.fixture'
import type { Chain } from '../../interfaces'
import { encodeSettle } from '../../protocol/settle/encode'
import { driveRun } from '../coordinator/drive'
import { chainOf } from '../deps'
import { openCoordinator, type TestCoordinator } from '../member/coordinator.fixture'
import { calling, counterGraph, runOnce } from '../member/counter.fixture'
import { deployMinutely, drawnRun, observeRun, prepareRun, settleRun } from '../member/drive.fixture'
import { isLost } from '../runs/lost-call'
import { outcomeOf } from '../runs/outcome'
import { targetReaderOf } from '../runs/target-reader'
import { deployGraph } from '../testing/installation.fixture'
import { ACCEPTING, placeReceiver, revertingWith } from '../testing/receivers.fixture'
import { chainKeys } from '../testing/saved-chain.fixture'
import { secondGeneration, testOperators } from '../testing/second-generation.fixture'
import { readDelivery } from './read-delivery'

const operators = testOperators('North', 'East', 'South', 'West')
const narrowLogs = refuse('You can make eth_getLogs requests with up to a 10 block range.', -32_600)
let coordinator: TestCoordinator
let node: PublicNode
let chain: Chain

beforeAll(async () => {
  coordinator = await openCoordinator({}, { finalityLag: FINALITY_LAG })
  for (const operator of operators) coordinator.startNode(operator)
  node = coordinator.installation.node
  chain = chainOf(coordinator.deps, coordinator.deps.homeChain)
})
afterEach(() => {
  for (const method of Object.keys(node.answers)) delete node.answers[method]
})
afterAll(() => coordinator.close())

/** Runs a new counter whose call would revert, so that it is signed and not sent. `relay` delivers it as a stranger. */
async function signedCall(terms = {}) {
  const { installation, deps } = coordinator
  const receiver = await placeReceiver(installation, revertingWith('locked'))
  const id = await deployGraph(installation, counterGraph(coordinator, true), 4, { ...terms, ...calling(receiver.address) })
  const { id: run } = await runOnce(coordinator, id)
  await receiver.setCode(ACCEPTING)
  const loaded = await drawnRun(deps, run)
  const [report] = (await outcomeOf(deps, loaded)).reports
  const signatures = (await deps.store.attestations(run)).flatMap(({ slot, worker, signature }) =>
    slot === 0 ? { signer: worker, signature } : [],
  )
  const signers = loaded.run.prepared.committee.members.map(({ address }) => address)
  const stranger = createWalletClient({ account: privateKeyToAccount(chainKeys.deployer), transport: http(node.anvil.url) })
  async function relay() {
    const hash: Hex = await stranger.sendTransaction({
      to: report.anchor,
      data: encodeSettle({ ...report, signers, signatures }),
      chain: null,
    })
    return vi.waitUntil(() => chain.receipt(hash), 30_000)
  }
  return { id, run, report, relay }
}

test('a run shows the node’s error for as long as its members are retried', async () => {
  const { deps, members } = coordinator
  const run = await prepareRun(coordinator, await deployMinutely(coordinator, 4))
  const spy = vi.spyOn(deps.workers, 'observe').mockImplementation(async (task) => {
    await chain.call({ to: zeroAddress, data: '0x' }, await chain.block(0n))
    return members.observe(task)
  })
  const observed = observeRun(coordinator, run)
  await expect
    .poll(() => deps.store.run(run))
    .toMatchObject({ status: 'observing', reason: expect.stringContaining('state not available') })
  spy.mockRestore()
  expect(await observed).toMatchObject({ status: 'attesting', reason: '' })
})

test('a stranger’s delivery becomes final, and so does a later transaction that found the report delivered', async () => {
  const { deps } = coordinator
  const { run, report, relay } = await signedCall()
  const [first, second] = [await relay(), await relay()]
  await node.finalize()
  const settlement = { ...report, run, validUntilMs: Number(report.report.validUntil) }
  expect(second.logs).toEqual([])
  expect(await readDelivery(deps, chain, settlement, second)).toEqual({ delivered: true })
  await driveRun(deps, await deps.store.run(run))
  expect(await settleRun(coordinator, run)).toMatchObject({ status: 'settled', reason: expect.stringContaining(first.hash) })

  node.answers.eth_getLogs = narrowLogs
  await expect(readDelivery(deps, chain, settlement, second)).rejects.toMatchObject({ code: 'chain_behind' })
})

test('without old state or events, nodes repeat an expired call only if it was not delivered', async () => {
  const [lost, delivered] = [await signedCall(secondGeneration(operators)), await signedCall(secondGeneration(operators))]
  await delivered.relay()
  node.answers.eth_getLogs = narrowLogs
  const reader = targetReaderOf(coordinator.deps, chain.settings.id)
  await coordinator.pass(125_000)
  await expect(isLost(reader, lost.report)).rejects.toMatchObject({ code: 'retry_too_early' })
  await node.finalize()
  expect(await isLost(reader, lost.report)).toBe(true)
  await expect(isLost(reader, delivered.report)).rejects.toMatchObject({ code: 'retry_refused' })
  expect(await runOnce(coordinator, lost.id)).toMatchObject({ status: 'settled', prepared: { stateVersion: 0 } })
  expect(await runOnce(coordinator, delivered.id)).toMatchObject({ status: 'settled', prepared: { stateVersion: 1 } })

  // This is Bor’s wording, from github.com/0xPolygon/bor/issues/1303.
  const missingTrie = refuse('missing trie node c6ebfa18 (path ) state 0xc6ebfa18 is not available, not found')
  node.answers.eth_call = async (params, pass) => (await pass(params)) ?? missingTrie()
  expect(await isLost(reader, lost.report)).toBe(true)
})
