import { readFileSync } from 'node:fs'
import { chainSpec } from '@substrate/connect-known-chains/rococo_v2_2_asset_hub'
import type { SubstrateSettings } from '../../../interfaces/substrate-chain'
import { genesisOfRuntime, genesisOfSpec } from './genesis'
import { babe, readRelaySpec } from './relay-chain.fixture'
import { request } from './request'
import { createRpcMethods } from './rpc-methods'
import { startRpcServer } from './rpc-server'
import type { Hex } from './runtime/bytes'
import { localSubstrateSettings } from './settings'
import { createSimulator } from './simulator'

const BLOCK_TIME_MS = 500
/** A million tokens. */
const FUNDED_PLANCK = 10n ** 18n

interface TestSubstrateOptions {
  /** Accounts that start with a million tokens. */
  fund?: Hex[]
  /** How many blocks the finalized block is behind the head. */
  finalityLag?: number
  /** Builds a block every half second. Otherwise only `build` and `fund` do. */
  autoBuild?: boolean
  /** Runs a relay chain’s runtime, which has no NFT pallet, instead of an Asset Hub’s. */
  isRelayChain?: boolean
}

/** Starts an Asset Hub in this process, with block 1 finalized. `PHAT_SUBSTRATE_RUNTIME` names the `.wasm` file of a newer runtime. */
export async function startTestSubstrate({
  fund = [],
  finalityLag = 0,
  autoBuild = false,
  isRelayChain = false,
}: TestSubstrateOptions = {}) {
  const runtimeFile = process.env.PHAT_SUBSTRATE_RUNTIME
  const chain = isRelayChain
    ? createSimulator(genesisOfSpec(readRelaySpec()), undefined, babe)
    : createSimulator(runtimeFile ? genesisOfRuntime(readFileSync(runtimeFile)) : genesisOfSpec(chainSpec))
  chain.setBalances(fund, FUNDED_PLANCK)
  chain.setFinalityLag(finalityLag)
  const server = await startRpcServer(createRpcMethods(chain), 0)
  const timer = autoBuild ? setInterval(chain.build, BLOCK_TIME_MS).unref() : undefined
  const settings: SubstrateSettings = localSubstrateSettings(server.url, BLOCK_TIME_MS)
  return {
    url: server.url,
    settings,
    /** Sends a request over HTTP. A JSON-RPC error is thrown with its `code` and `data`. */
    rpc: (method: string, ...params: unknown[]) => request(server.url, method, ...params),
    /** Builds blocks with the extrinsics in the pool, and returns the last one’s hash. */
    async build(count = 1): Promise<Hex> {
      for (let built = 0; built < count; built++) chain.build()
      return chain.tree.head.hash
    },
    /** Sets the free balance of accounts, in a new block without extrinsics or events of its own. */
    async fund(accounts: Hex[], planck: bigint) {
      chain.setBalances(accounts, planck)
    },
    /** Reorganises the chain. The extrinsics of retracted blocks do not return to the pool. */
    async setHead(hash: string) {
      const block = chain.tree.byHash(hash)
      if (block === undefined) throw new Error(`Block ${hash} is unknown.`)
      chain.setHead(block)
    },
    setFinalityLag: chain.setFinalityLag,
    skip: chain.skip,
    /** Submits a transfer from the faucet. The next block includes it. */
    async transfer(to: Hex, planck: bigint) {
      chain.transfer(to, planck)
    },
    async close() {
      clearInterval(timer)
      await server.close()
    },
  }
}
