import { createTestClient, type Hex, http, publicActions } from 'viem'
import { privateKeyToAddress } from 'viem/accounts'
import { onTestFinished } from 'vitest'
import { type AnvilOptions, accountsToFund, deployContracts, fundLocal, settingsFor, surveyChain } from '../../adapters/evm'
import { type Answer, startPublicNode } from '../../adapters/evm/public-node.fixture'
import { createStore } from '../../adapters/prisma/store'
import { openVault } from '../../adapters/vault'
import type { ChainSettings } from '../../world'
import { lower } from '../relayer/relay'
import { startEngineInProcess } from './in-process-workers.fixture'
import { deployGraph, feedGraph, openInstallation, pressRun, untilEnded } from './installation.fixture'
import { openTestEngine } from './test-engine.fixture'

export const FAR = 'eip155:7331'
/** Blocks come at their own pace here, and the machine may be busy. */
export const longPoll = { timeout: 200_000, interval: 250 }

/**
 * An engine for one test, with a feed on a chain that answers like a public one. Its accounts have what they were asked for, and `answers` can be
 * filled at any time.
 */
export async function openFarChain(mining: AnvilOptions, change: Partial<ChainSettings> = {}) {
  const answers: Record<string, Answer> = {}
  const [installation, node] = await Promise.all([openInstallation(), startPublicNode(mining, answers)])
  onTestFinished(async () => void (await Promise.all([installation.close(), node.close()])))
  const { settings } = installation
  const vault = openVault(settings.phatDir)
  const surveyed = async () => ({
    ...settingsFor(await surveyChain(node.url, { isPatient: true })),
    name: 'Far chain',
    local: false,
    ...change,
  })
  const relayer = lower(privateKeyToAddress(vault.keys.relayer))
  const options = {
    ...{ rpcUrl: node.url, deployerKey: vault.keys.deployer, chain: await surveyed(), relayer },
    registrars: vault.registrars().map(({ address }) => address),
    ...{ pauser: privateKeyToAddress(vault.keys.pauser), recoveryDelayS: 3_600 },
  }
  for (const { address, neededWei } of await accountsToFund(options)) await fundLocal(node.anvil.url, address, neededWei)
  const far: ChainSettings = { id: FAR, rpcUrls: [node.url], ...(await deployContracts(options)), ...(await surveyed()) }
  const engine = openTestEngine({ ...settings, chains: [...settings.chains, far] }, { run: startEngineInProcess })
  const store = createStore(settings.databaseUrl, { connections: 1 })
  onTestFinished(async () => void (await Promise.all([engine.close(), store.close()])))
  node.forget()
  await engine.start()
  const acting = { ...installation, engine }
  const targets = { write: [{ chain: FAR, contract: 'feed' as const }] }
  const deployment = await deployGraph(acting, feedGraph(installation.source.origin), 4, { targets, validityMs: 600_000 })
  const press = () => pressRun(acting, deployment)
  const ended = (run: Hex) => untilEnded(engine, run, longPoll.timeout)
  return {
    ...{ engine, store, node, answers, relayer, press, ended },
    miner: createTestClient({ mode: 'anvil', transport: http(node.anvil.url), cacheTime: 0 }).extend(publicActions),
    /** Waits for a run, or a new one. @throws when it does not settle. */
    async settle(run?: Hex) {
      const detail = await ended(run ?? (await press()))
      if (detail.run.status !== 'settled') throw new Error(`The run is ${detail.run.status}: ${detail.run.reason}`)
      return detail
    },
  }
}
