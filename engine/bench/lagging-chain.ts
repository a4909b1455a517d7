import { setTimeout as sleep } from 'node:timers/promises'
import { privateKeyToAddress } from 'viem/accounts'
import { deployContracts, deployProxied, fundLocal, secondAnchor, startAnvil } from '../adapters/evm'
import { firstChain } from '../host/start/settings'
import type { ChainSettings } from '../interfaces'
import { chainKeys, minerOf } from '../runtime/testing/saved-chain.fixture'

export const BLOCK_S = 2
const FINALITY_BLOCKS = 64
/** Nodes take the blocks of an installation’s own chain as final at once, so this is a second anvil with another id. */
const CHAIN_ID = 777_001

async function setUpChain(rpcUrl: string): Promise<ChainSettings> {
  for (const key of [chainKeys.deployer, chainKeys.relayer]) await fundLocal(rpcUrl, privateKeyToAddress(key))
  const deployer = { rpcUrl, deployerKey: chainKeys.deployer }
  const registrars = chainKeys.registrars.map((key) => privateKeyToAddress(key))
  const contracts = await deployContracts({ ...deployer, registrars, pauser: privateKeyToAddress(chainKeys.pauser), recoveryDelayS: 3_600 })
  const obstacle = await deployProxied(deployer, secondAnchor())
  if (obstacle) throw new Error(obstacle.problem)
  await minerOf(rpcUrl).mine({ blocks: FINALITY_BLOCKS + 1, interval: 0 })
  // Timestamps are whole seconds, so they are exact only for blocks that are mined on the second.
  await sleep(1_000 - (Date.now() % 1_000))
  await minerOf(rpcUrl).setNextBlockTimestamp({ timestamp: BigInt(Math.round(Date.now() / 1_000)) })
  await minerOf(rpcUrl).mine({ blocks: 1, interval: 0 })
  await minerOf(rpcUrl).setIntervalMining({ interval: BLOCK_S })
  const finality = { tag: 'finalized', confirmations: 0, timeoutMs: 1_200_000 } as const
  return { ...firstChain(rpcUrl, { chainId: CHAIN_ID, ...contracts, local: false }), blockTimeMs: BLOCK_S * 1_000, finality }
}

/** Starts a chain with both generations of contracts, whose blocks take 2 s and are final after 64 more. */
export async function startLaggingChain() {
  const anvil = await startAnvil({ accounts: 0, chainId: CHAIN_ID, blocksPerEpoch: FINALITY_BLOCKS / 2 })
  return { anvil, chain: await setUpChain(anvil.url) }
}
