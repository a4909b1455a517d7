import { zeroAddress } from 'viem'
import { afterAll, beforeAll, expect, test, vi } from 'vitest'
import { Fault } from '../../../bricks/kit'
import { type Anvil, fundLocal } from '../../adapters/evm'
import { openChains } from '../../host/start/open-chains'
import { driveRun } from '../coordinator/drive'
import { chainOf } from '../deps'
import { openCoordinator, type TestCoordinator } from '../member/coordinator.fixture'
import { latestOf, receiverOf } from '../member/counter.fixture'
import { drawnRun, settleRun } from '../member/drive.fixture'
import { deployGraph, feedGraph, pressRun } from '../testing/installation.fixture'
import { chainKeys, minerOf, startSavedChain } from '../testing/saved-chain.fixture'
import { secondGeneration, testOperators } from '../testing/second-generation.fixture'
import { startWatchers } from '../testing/watchers.fixture'
import type { ChainWatchers } from '../tx-monitor/watch-chains'

const [HOME, OTHER] = ['eip155:31337', 'eip155:7331']
const operators = testOperators('North', 'East', 'South', 'West')
let at: TestCoordinator
let anvil: Anvil
let watchers: ChainWatchers
beforeAll(async () => {
  at = await openCoordinator()
  const { settings, stateFile, engine } = at.installation
  ;({ anvil } = await startSavedChain({ stateFile: `${stateFile}.other.json`, chainId: 7331, blockTimeSeconds: 1, mixedMining: true }))
  const chains = [{ ...settings.chains[0], id: OTHER, chainId: 7331, name: 'Other chain', rpcUrls: [anvil.url] }]
  for (const known of [at.deps.chains, engine.chains]) known.set(OTHER, openChains({ ...settings, chains }, chainKeys.relayer).get(OTHER))
  for (const operator of operators) at.startNode(operator)
  watchers = await startWatchers(at.deps)
})
afterAll(() => watchers.stop().then(anvil.stop).then(at.close))

/** Each function breaks the other chain, and returns the function that repairs it. */
const OUTAGES = {
  async hangs(chain) {
    const { call } = chain
    let release = () => {}
    const released = new Promise((resolve) => {
      release = resolve
    })
    vi.spyOn(chain, 'call').mockImplementation((...args) => released.then(() => call(...args)))
    return release
  },
  async 'is down'(chain) {
    return vi.spyOn(chain, 'call').mockRejectedValue(new Fault('chain_unreachable', 'It is down.', { remedy: 'Start it.', retry: true }))
      .mockRestore
  },
  async 'is stalled'() {
    const miner = minerOf(anvil.url)
    await miner.setIntervalMining({ interval: 0 })
    await miner.setAutomine(false)
    return () => miner.setIntervalMining({ interval: 1 })
  },
  async 'has no funds'({ relayer }) {
    await minerOf(anvil.url).setBalance({ address: relayer, value: 0n })
    return () => fundLocal(anvil.url, relayer)
  },
}

test.each(Object.keys(OUTAGES))(
  'new operators write a feed while its other chain %s, and there once it is back',
  { timeout: 120_000 },
  async (outage) => {
    const { deps, installation } = at
    const id = await deployGraph(installation, feedGraph(installation.source.origin), 4, {
      ...secondGeneration(operators),
      targets: { write: [HOME, OTHER].map((chain) => ({ chain, contract: 'feed' })) },
      chains: { [HOME]: { controller: zeroAddress }, [OTHER]: { controller: zeroAddress } },
    })
    const repair = await OUTAGES[outage](chainOf(deps, OTHER))
    const run = await pressRun(installation, id)
    expect((await drawnRun(deps, run)).run.prepared.targets.write).toMatchObject([{ setVersion: 1 }, { setVersion: 1 }])
    const driven = driveRun(deps, await deps.store.run(run))
    await expect.poll(async () => latestOf(at, await receiverOf(at, id)), { timeout: 40_000 }).toEqual({ round: 1, value: 1999.25 })
    await repair()
    await driven
    expect(await settleRun(at, run)).toMatchObject({ status: 'settled' })
  },
)
