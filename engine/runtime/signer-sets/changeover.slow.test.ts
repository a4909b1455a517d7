import type { Hex } from 'viem'
import { afterAll, beforeAll, expect, test, vi } from 'vitest'
import { epochMs } from '../../protocol/schedule/due'
import { signersHash } from '../../protocol/settle/encode'
import { chainOf } from '../deps'
import { openCoordinator, type TestCoordinator } from '../member/coordinator.fixture'
import { counterGraph, latestOf, receiverOf, runOnce, upgradeTo } from '../member/counter.fixture'
import { drawnRun, settleRun } from '../member/drive.fixture'
import { readCurrentSet } from '../testing/anchor.fixture'
import { deployGraph, pressRun } from '../testing/installation.fixture'
import { minerOf } from '../testing/saved-chain.fixture'
import { secondGeneration, testOperators } from '../testing/second-generation.fixture'
import { handOver } from './handover-loop'

const four = testOperators('North', 'East', 'South', 'West')
const replaced = testOperators('North', 'East', 'South', 'Centre')
let coordinator: TestCoordinator
beforeAll(async () => {
  coordinator = await openCoordinator()
  for (const operator of [...four, ...replaced]) coordinator.startNode(operator)
})
afterAll(() => coordinator.close())

const chain = () => chainOf(coordinator.deps, 'eip155:31337')
async function expectCurrentSet(id: Hex, version: number, members: readonly { address: Hex }[]) {
  const addresses = members.map(({ address }) => address)
  expect(await readCurrentSet(coordinator.installation, id)).toEqual({ version, signersHash: signersHash(addresses) })
}

test('a changeover to operators drops a simulated set that was never registered, and the simulated state', async () => {
  const { installation, deps } = coordinator
  const graph = counterGraph(coordinator)
  const id = await deployGraph(installation, graph, 4, secondGeneration())
  await runOnce(coordinator, id)
  await upgradeTo(coordinator, id, graph, { ...secondGeneration(), committee: { n: 7, minConfidence: 5 } })
  const pending = await pressRun(installation, id)
  await drawnRun(deps, pending)
  await installation.engine.cancelRun(installation.owner.key, pending)
  await upgradeTo(coordinator, id, graph, secondGeneration(four))
  expect(await installation.engine.newestStateVersion(id)).toBe(0)
  expect(await runOnce(coordinator, id)).toMatchObject({ status: 'settled' })
  await expectCurrentSet(id, 2, four)
  expect(await installation.engine.newestStateVersion(id)).toBe(1)
})

test('an owner who returns to the current operators gets them back after a handover that was still being mined', async () => {
  const { installation, deps } = coordinator
  const graph = counterGraph(coordinator)
  const id = await deployGraph(installation, graph, 4, secondGeneration(four))
  await runOnce(coordinator, id)
  await upgradeTo(coordinator, id, graph, secondGeneration(replaced))
  const broadcast = vi.spyOn(chain(), 'broadcast').mockRejectedValueOnce(new Error('The transaction is delayed.'))
  await expect(handOver(deps, id, 2)).rejects.toThrow('delayed')
  const [[delayed]] = broadcast.mock.calls
  await upgradeTo(coordinator, id, graph, secondGeneration(four))

  const notify = vi.spyOn(deps.store, 'notify').mockImplementationOnce(async () => void (await chain().broadcast(delayed)))
  await handOver(deps, id, 3)
  notify.mockRestore()
  await expectCurrentSet(id, 3, four)
})

// This test moves the clock, so it comes last.
test('simulated committees of the second generation hand over across two epochs and an upgrade', async () => {
  const { installation, deps } = coordinator
  const graph = counterGraph(coordinator)
  const id = await deployGraph(installation, graph, 4, secondGeneration())
  await runOnce(coordinator, id)
  await upgradeTo(coordinator, id, graph, { ...secondGeneration(), committee: { n: 7, minConfidence: 5 } })
  await expectCurrentSet(id, 2, (await runOnce(coordinator, id)).prepared.committee.members)
  for (const version of [3, 4]) {
    await coordinator.pass(epochMs)
    await coordinator.pass(3_000)
    await minerOf(installation.anvil.url).mine({ blocks: 3, interval: 0 })
    const nowMs = deps.clock.nowMs()
    installation.clock.shiftWallClock(nowMs - installation.clock.nowMs())
    const { run } = await installation.engine.act(
      installation.owner.sign({ ...installation.owner.act('run', id).act, expiryMs: nowMs + 600_000 }),
    )
    await expectCurrentSet(id, version, (await settleRun(coordinator, run)).prepared.committee.members)
  }
  expect(await latestOf(coordinator, await receiverOf(coordinator, id))).toEqual({ round: 4, value: 4 })
})
