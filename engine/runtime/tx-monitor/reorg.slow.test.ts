import { describe, expect, onTestFinished, test, vi } from 'vitest'
import { systemClock } from '../../adapters/clock/system-clock'
import { createStore } from '../../adapters/prisma/store'
import { openVault } from '../../adapters/vault'
import { openChains } from '../../host/start/open-chains'
import type { BlockRef, ChainCall, ChainSettings } from '../../interfaces'
import { driveRun } from '../coordinator/drive'
import { chainOf, type RuntimeDeps } from '../deps'
import { openCoordinator, type TestCoordinator } from '../member/coordinator.fixture'
import { deployMinutely, drawnRun, minuteOf, prepareRun, settleRun } from '../member/drive.fixture'
import { lowerAddress, relay } from '../relayer/relay'
import { ensureTargetReady } from '../signer-sets/ensure-target'
import { deployGraph, feedGraph, openInstallation, pressRun, untilEnded } from '../testing/installation.fixture'
import { minerOf } from '../testing/saved-chain.fixture'
import { checkChainForReorg, listenForReorgs } from './reorg'
import { watchChain } from './watch-chain'

test('blocks that a node no longer keeps, or does not have yet, are not taken for a reorg', async () => {
  const installation = await openInstallation()
  const { engine, source, settings } = installation
  const store = createStore(settings.databaseUrl)
  onTestFinished(() => store.close().then(installation.close))
  await engine.start()
  const run = await pressRun(installation, await deployGraph(installation, feedGraph(source.origin), 4))
  const { events, settlements } = await untilEnded(engine, run)

  const chain = chainOf({ chains: openChains(settings, openVault(settings.phatDir).relayerKey()) }, settings.homeChain)
  const deps = { store, clock: systemClock, sent: new Map(), log: () => {} } as unknown as RuntimeDeps
  await checkChainForReorg(deps, { ...chain, block: async () => null })
  const first = (await chain.block(1n)) ?? (await chain.head())
  const behind = { ...chain, settings: { ...chain.settings, local: false }, head: async () => first }
  // Once the node has come so far, this hash tells whether it is on another branch.
  expect(await checkChainForReorg(deps, behind)).toMatchObject({ number: settlements[0]?.blockNumber, hash: settlements[0]?.blockHash })
  expect(await engine.getRun(run)).toMatchObject({ run: { status: 'settled' }, events })
})

/** Opens a coordinator whose chain mines only for transactions. */
async function openOnDemand() {
  const coordinator = await openCoordinator()
  onTestFinished(coordinator.close)
  const miner = minerOf(coordinator.installation.anvil.url)
  await miner.setIntervalMining({ interval: 0 })
  await miner.setAutomine(true)
  return coordinator
}

/**
 * Lets a monitor store the transaction of `submit` as mined, and rolls its block back before the monitor has seen that block as the head.
 * `minedCount` lets the monitor poll, and returns how many transactions of the relayer the chain has gained since before `submit`.
 */
async function dropUnseenBlock(
  { deps, installation, clock }: TestCoordinator,
  change: Partial<ChainSettings>,
  submit: () => Promise<unknown>,
) {
  const miner = minerOf(installation.anvil.url)
  const home = chainOf(deps, deps.homeChain)
  const address = lowerAddress(home.relayer)
  let staleHead: BlockRef | null = await checkChainForReorg(deps, home)
  const [nonce, snapshot] = [await home.nonce(address, 'latest'), await miner.snapshot()]
  await submit()
  const watcher = watchChain(deps, { ...home, settings: { ...home.settings, ...change }, head: async () => staleHead ?? home.head() })
  onTestFinished(watcher.stop)
  await expect.poll(() => clock.advance(20_000).then(() => deps.store.openNonces(deps.homeChain, address))).toEqual([])
  await miner.revert({ id: snapshot })
  // A public node without a block at that height could merely be lagging.
  if (change.local === false) await miner.mine({ blocks: 1, interval: 0 })
  staleHead = null
  return { watcher, minedCount: () => clock.advance(20_000).then(async () => (await home.nonce(address, 'latest')) - nonce) }
}

describe.each([
  { kind: 'local', change: {} },
  { kind: 'public', change: { local: false, finality: { tag: 'finalized', confirmations: 0, timeoutMs: 60_000 } } },
] as const)('a setup transaction from a dropped block that was never seen as the head of a $kind chain is sent again', ({ change }) => {
  async function dropSetup() {
    const coordinator = await openOnDemand()
    const { deps } = coordinator
    const home = chainOf(deps, deps.homeChain)
    const submit = (ref: string, call: ChainCall = { to: home.relayer, data: '0x' }) =>
      relay(deps, home, { purpose: 'feed', deployment: null, ref, call })
    const dropped = await dropUnseenBlock(coordinator, change, () => submit('dropped'))
    expect(await dropped.minedCount()).toBe(0)
    return { ...dropped, deps, home, submit }
  }

  test('when a later transaction waits behind it', async () => {
    const { submit, minedCount } = await dropSetup()
    await submit('later')
    await expect.poll(minedCount).toBe(2)
  })

  test('when a call would revert while nothing is pending', async () => {
    const { deps, home, watcher, submit, minedCount } = await dropSetup()
    const stopListening = await deps.store.listen('phat_chains', () => watcher.kick())
    await expect(submit('later', { to: home.settings.anchor, data: '0xdeadbeef' })).rejects.toMatchObject({ code: 'simulation_reverted' })
    await expect.poll(minedCount).toBe(1)
    await stopListening()
  })
})

test('a settlement from a dropped block is sent again although no further block is mined, and other engines check their targets again', async () => {
  const coordinator = await openOnDemand()
  const { deps } = coordinator
  const deployment = await deployMinutely(coordinator, 4)
  // The first run creates the feed and registers the committee.
  await settleRun(coordinator, await prepareRun(coordinator, deployment, minuteOf(coordinator) - 60_000))
  const run = await deps.store.run(await prepareRun(coordinator, deployment))
  const home = chainOf(deps, deps.homeChain)
  const code = vi.fn(home.code)
  const follower = { ...deps, chains: new Map([[deps.homeChain, { ...home, code }]]) }
  onTestFinished(await listenForReorgs(follower))
  const drawn = await drawnRun(deps, run.id)
  const readsChain = async () => {
    code.mockClear()
    await ensureTargetReady(follower, drawn, 'write', drawn.run.prepared.targets.write[0])
    return code.mock.calls.length > 0
  }
  expect([await readsChain(), await readsChain()]).toEqual([true, false])

  const { minedCount } = await dropUnseenBlock(coordinator, {}, () => driveRun(deps, run))
  await expect.poll(minedCount).toBe(1)
  await expect.poll(readsChain).toBe(true)
})
