import { expect, test } from 'vitest'
import { RESERVE_FACTOR } from '../../../protocol/settle/funding'
import { feedWrite, rowGraph } from '../../coordinator/queue.fixture'
import { addressOf, idOf } from '../../testing/stand-ins.fixture'
import { CHAIN, openStoredDeployments, RELAYER } from '../../testing/stored-deployments.fixture'
import { readFunds } from './read-funds'

const { store, deploy, depsAt, addRun, addSettlement } = await openStoredDeployments()
const USUAL = RESERVE_FACTOR * 2n * 100n

for (const [chain, address] of [
  [CHAIN, addressOf(1)],
  ['eip155:0', addressOf(2)],
  [CHAIN, RELAYER],
])
  await store.openAccount({ chain, address, nextNonce: 0, genesis: idOf(1) })
await store.setActiveRelayer(CHAIN, RELAYER)

test.each([
  ['the gas of recent reports', 3_600_000, 1n, USUAL],
  ['a larger refused write', 3_600_000, USUAL + 1n, USUAL + 1n],
  ['no write that was refused over an hour ago', 3_600_001, USUAL + 1n, USUAL],
])('the current relayer’s reserve covers %s', async (_, nowMs, needed, reserve) => {
  const { id } = await deploy(rowGraph(feedWrite))
  await addSettlement(id, await addRun(id, 'settling'), { deliveryGas: 100 })
  await store.saveShortfall(CHAIN, id, needed, 0)
  const chain = { settings: { id: CHAIN, local: true }, balanceWei: async () => 5n, gasPriceWei: async () => 2n }
  expect(await readFunds(depsAt({ nowMs }), chain)).toMatchObject({ address: RELAYER, reserve })
})
