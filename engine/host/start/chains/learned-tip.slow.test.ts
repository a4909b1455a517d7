import { isHex, parseGwei, parseTransaction } from 'viem'
import { privateKeyToAddress } from 'viem/accounts'
import { expect, onTestFinished, test, vi } from 'vitest'
import { fundLocal } from '../../../adapters/evm'
import { type Answer, refuse, startPublicNode } from '../../../adapters/evm/public-node.fixture'
import { openVault } from '../../../adapters/vault'
import { FAR, openFarChain } from '../../../runtime/testing/far-chain.fixture'
import { startEngineInProcess } from '../../../runtime/testing/in-process-workers.fixture'
import { openInstallation } from '../../../runtime/testing/installation.fixture'
import { openTestEngine } from '../../../runtime/testing/test-engine.fixture'

vi.setConfig({ testTimeout: 120_000 })

/** It is above anvil’s base fee, so no estimate reaches it without the tip, and within the setup’s fee limit. */
const minTipWei = parseGwei('1.2')
/** The answers of a node that suggests a tip which it then rejects. */
const demandingTip: Record<string, Answer> = {
  eth_maxPriorityFeePerGas: () => '0x1',
  eth_sendRawTransaction([raw]) {
    const { maxPriorityFeePerGas: tip = 0n } = parseTransaction(isHex(raw) ? raw : '0x')
    if (tip < minTipWei) refuse(`transaction gas price below minimum: gas tip cap ${tip}, minimum needed ${minTipWei}`)()
  },
}

test('estimates count the minimum tip of a rejection, until a node accepts a lower one', async () => {
  const finality = { tag: 'latest', confirmations: 0, timeoutMs: 3_000 } as const
  const { engine, store, miner, answers, relayer, settle } = await openFarChain({}, { finality })
  await miner.setBalance({ address: relayer, value: 10n ** 20n })
  Object.assign(answers, demandingTip)
  await settle()
  // Quotes read the price from this client, which never sends anything.
  expect(await engine.chains.get(FAR)?.gasPriceWei()).toBeGreaterThan(minTipWei)

  delete answers.eth_sendRawTransaction
  const { settlements } = await settle()
  expect(await miner.getTransaction({ hash: settlements[0]?.txHash ?? '0x' })).toMatchObject({ maxPriorityFeePerGas: 1n })
  await expect.poll(() => store.learnedTip(FAR)).toBe(0n)

  // The first chain has no row until it is changed in the app.
  await store.saveLearnedTip('eip155:31337', minTipWei, 0)
  await store.forgetLearnedTip('eip155:31337', minTipWei)
  expect(await store.learnedTip('eip155:31337')).toBe(minTipWei)
})

test('the first estimate on a new chain counts the minimum tip that its setup met', async () => {
  const finalityLag = { noneBecause: 'The setup does not wait for finality.' }
  const node = await startPublicNode({ finalityLag, startedAtS: Math.floor(Date.now() / 1_000) - 200 }, demandingTip)
  const installation = await openInstallation()
  const settings = { ...installation.settings, allow: [new URL(node.url).host] }
  const engine = openTestEngine(settings, { run: startEngineInProcess, clock: installation.clock, connections: 4 })
  onTestFinished(async () => {
    await engine.close()
    await Promise.all([installation.close(), node.close()])
  })
  const { deployer, relayer } = openVault(settings.phatDir).keys
  for (const key of [deployer, relayer]) await fundLocal(node.anvil.url, privateKeyToAddress(key))
  await engine.start()
  await engine.addChain({ name: 'Far chain', rpcUrls: [node.url] })
  await expect.poll(() => engine.listChainSettings().find(({ id }) => id === FAR), { timeout: 100_000 }).toMatchObject({ state: 'ready' })
  await expect.poll(() => engine.chains.get(FAR)?.gasPriceWei()).toBeGreaterThan(minTipWei)
})
