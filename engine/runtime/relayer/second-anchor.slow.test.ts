import type { Hex } from 'viem'
import { afterAll, assert, beforeAll, expect, onTestFinished, test, vi } from 'vitest'
import { ANCHOR_ADDRESS } from '../../contracts/addresses.gen'
import type { Chain } from '../../interfaces'
import { driveRun } from '../coordinator/drive'
import { chainOf } from '../deps'
import { openCoordinator, type TestCoordinator } from '../member/coordinator.fixture'
import { calling, counterGraph, runOnce } from '../member/counter.fixture'
import { settleRun } from '../member/drive.fixture'
import { deployGraph, feedGraph, pressRun } from '../testing/installation.fixture'
import { minerOf } from '../testing/saved-chain.fixture'
import { secondGeneration } from '../testing/second-generation.fixture'
import { hasAnchorV2 } from '../use-cases/checks/check-contracts'
import { resendReports } from '../use-cases/resend'

vi.setConfig({ testTimeout: 240_000, hookTimeout: 120_000 })

/** Counts down from 32,768 and stops, which takes about 850,000 gas. */
const COSTLY_CODE = '0x6180005b600190038060035700'
const COSTLY_RECEIVER = `0x${'c5'.repeat(20)}` as const
let coordinator: TestCoordinator
let chain: Chain

const setCode = (address: Hex, bytecode: Hex) => minerOf(coordinator.installation.anvil.url).setCode({ address, bytecode })
const withChain = (change: Partial<Chain>) => ({
  deps: { ...coordinator.deps, chains: new Map([[chain.settings.id, { ...chain, ...change }]]) },
})
const endOf = async (run: Hex) => (await coordinator.deps.store.events(run, 0)).findLast((event) => event.type === 'run.ended')?.data

beforeAll(async () => {
  coordinator = await openCoordinator()
  chain = chainOf(coordinator.deps, coordinator.deps.homeChain)
  await setCode(COSTLY_RECEIVER, COSTLY_CODE)
})
afterAll(() => coordinator.close())

test('Send again completes a call that was mined with too little gas, but fails at once if its signer set has expired', async () => {
  const { installation, deps } = coordinator
  const id = await deployGraph(installation, counterGraph(coordinator, true), 4, { ...secondGeneration(), ...calling(COSTLY_RECEIVER) })
  const run = await pressRun(installation, id)
  const owner = (await deps.store.deployment(id))?.owner
  assert(owner)
  // A report is sent if the node cannot simulate it.
  const tryCall: Chain['tryCall'] = (call, at) => (call.to === ANCHOR_ADDRESS ? Promise.reject(new Error('Down')) : chain.tryCall(call, at))
  await settleRun(withChain({ tryCall }), run)
  expect(await endOf(run)).toMatchObject({ end: 'failed', code: 'delivery_out_of_gas', remedy: expect.stringContaining('Send again') })

  await resendReports(deps, owner, run)
  expect(await settleRun(coordinator, run)).toMatchObject({ status: 'settled' })

  const late = await pressRun(installation, id)
  await settleRun(withChain({ tryCall }), late)
  await resendReports(deps, owner, late)
  await settleRun(withChain({ simulate: async () => ({ ok: false, reason: 'SetExpired()', data: '0x' }) }), late)
  expect(await endOf(late)).toMatchObject({ end: 'failed', code: 'set_expired', remedy: expect.not.stringContaining('Send again') })
  await expect(resendReports(deps, owner, late)).rejects.toMatchObject({ code: 'nothing_missing' })
})

test('nothing is sent to an anchor that has disappeared, and the chain no longer counts as having it', async () => {
  const { installation, deps } = coordinator
  const id = await deployGraph(installation, feedGraph(installation.source.origin), 4, secondGeneration())
  expect(await runOnce(coordinator, id)).toMatchObject({ status: 'settled' })
  expect(await hasAnchorV2(chain)).toBe(true)
  await setCode(ANCHOR_ADDRESS, '0x')

  const run = await pressRun(installation, id)
  await vi.waitFor(
    async () => {
      const record = await deps.store.run(run)
      assert(record)
      await driveRun(deps, record)
      expect(record.reason).toContain('no longer has the second generation')
    },
    { timeout: 60_000, interval: 200 },
  )
  expect(await deps.store.settlements(run)).toEqual([])

  const now = vi.spyOn(performance, 'now').mockReturnValue(performance.now() + 61_000)
  onTestFinished(() => now.mockRestore())
  expect(await hasAnchorV2(chain)).toBe(false)
})
