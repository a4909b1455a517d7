import { writeFileSync } from 'node:fs'
import { gunzipSync } from 'node:zlib'
import { createTestClient, type Hex, hexToBytes, http, keccak256, stringToHex } from 'viem'
import { privateKeyToAddress } from 'viem/accounts'
import {
  type Anvil,
  type AnvilOptions,
  defaultPool,
  deployContracts,
  deployProxied,
  fundLocal,
  secondAnchor,
  startAnvil,
} from '../../adapters/evm'
import { syncAnvilClock } from '../../adapters/evm/anvil'
import type { DeployedContracts } from '../../adapters/evm/deploy'
import { clockStartS } from './seed.fixture'

/** A private key or seed that is the same in every test run. */
export const testKey = (name: string): Hex => keccak256(stringToHex(`phat test key: ${name}`))

/** The keys that the saved chain knows. Its contracts trust the registrars and the pauser, and the deployer and the relayer have funds. */
export const chainKeys = {
  registrars: [1, 2, 3].map((n) => testKey(`registrar ${n}`)),
  relayer: testKey('relayer'),
  deployer: testKey('deployer'),
  pauser: testKey('pauser'),
}

/** Controls an anvil chain: mines blocks, moves its time, takes snapshots. */
export const minerOf = (url: string) =>
  createTestClient({ mode: 'anvil', transport: http(url, { retryCount: 0, timeout: 120_000 }), cacheTime: 0 })

let saved: Promise<{ state: string; contracts: DeployedContracts }> | undefined

/** Deploys the contracts on a scratch chain. Only its accounts are saved, so every test chain gets a first block of its own. */
async function deployAndSave() {
  const anvil = await startAnvil({ accounts: 0 })
  try {
    for (const key of [chainKeys.deployer, chainKeys.relayer]) await fundLocal(anvil.url, privateKeyToAddress(key))
    const contracts = await deployContracts({
      rpcUrl: anvil.url,
      deployerKey: chainKeys.deployer,
      registrars: chainKeys.registrars.map((key) => privateKeyToAddress(key)),
      pauser: privateKeyToAddress(chainKeys.pauser),
      recoveryDelayS: 3_600,
    })
    for (const contract of [secondAnchor(), defaultPool()]) {
      const obstacle = await deployProxied({ rpcUrl: anvil.url, deployerKey: chainKeys.deployer }, contract)
      if (obstacle) throw new Error(obstacle.problem)
    }
    const { accounts } = JSON.parse(gunzipSync(hexToBytes(await minerOf(anvil.url).dumpState())).toString())
    return { state: JSON.stringify({ accounts, block: null, best_block_number: null }), contracts }
  } finally {
    await anvil.stop()
  }
}

/**
 * Starts a chain that already has the contracts. They are deployed once per test process. The genesis block has the time at which the test
 * file began, so the seed decides its hash, which is the epoch’s randomness.
 */
export async function startSavedChain(
  options: AnvilOptions & { stateFile: string },
): Promise<{ anvil: Anvil; contracts: DeployedContracts }> {
  saved ??= deployAndSave()
  const { state, contracts } = await saved
  writeFileSync(options.stateFile, state)
  const anvil = await startAnvil({ startedAtS: clockStartS(), ...options })
  if (options.startedAtS === undefined) {
    await syncAnvilClock(anvil.url)
    // The genesis block may be minutes old, so it must not be the newest final block.
    await minerOf(anvil.url).mine({ blocks: 1, interval: 0 })
  }
  // These empty blocks make sure that the contracts exist in a final block from the start.
  await minerOf(anvil.url).mine({ blocks: 2, interval: 0 })
  return { anvil, contracts }
}
