import { parseEther, parseGwei } from 'viem'
import { expect, onTestFinished, test } from 'vitest'
import { createEvmChain, fundLocal, settingsFor, surveyChain } from '../../adapters/evm'
import { startProfiledNode } from '../../adapters/evm/profiled-node.fixture'
import { createStore } from '../../adapters/prisma/store'
import { createTestDatabase } from '../../adapters/prisma/test-database'
import { PROFILES } from '../../protocol/settle/profiles/table'
import { testKey } from '../testing/saved-chain.fixture'
import { signWithdrawal } from './withdraw'

const NOBODY = `0x${'12'.repeat(20)}` as const

test.each([
  { upgrade: 'isthmus', scalar: 4_000_000_000n },
  { upgrade: 'jovian', scalar: 100_000_000n },
] as const)('withdrawing all reserves the operator fee of $upgrade, and the receipt includes it', async (operator) => {
  const fees = { l1ByteWei: 1n, operator: { ...operator, constant: parseGwei('5') } }
  const [node, database] = await Promise.all([startProfiledNode(PROFILES.base, fees), createTestDatabase()])
  const store = createStore(database.url, { connections: 1 })
  onTestFinished(async () => void (await Promise.all([node.close(), store.close().then(database.drop)])))
  const settings = { id: 'eip155:8453', name: 'Base', rpcUrls: [node.url], anchor: NOBODY, feedFactory: NOBODY, local: false }
  const chain = createEvmChain({ settings: { ...settings, ...settingsFor(await surveyChain(node.url)) }, relayerKey: testKey('relayer') })
  await fundLocal(node.anvil.url, chain.relayer, parseEther('1'))

  const { transaction, mined } = await signWithdrawal({ store, clock: { nowMs: Date.now } }, chain, { to: NOBODY, wei: 'all' })
  await chain.broadcast(transaction.raw)
  const receipt = (await mined())?.receipt
  // The gas price is rounded down to a whole wei.
  expect(receipt?.effectiveGasPriceWei).toBe((node.charges[0]?.wei ?? 0n) / 21_000n)
  // Little more than the unused base fee headroom is left.
  expect(await chain.balanceWei(chain.relayer)).toBeLessThan(21_000n * transaction.maxFeePerGasWei)
})
