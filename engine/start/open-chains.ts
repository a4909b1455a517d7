import type { Hex } from 'viem'
import { createEvmChain } from '../adapters/evm'
import type { Chain } from '../world'
import type { EngineSettings } from './settings'

/** Creates a client for each chain of the installation, keyed by chain id. `relayerKey` pays for the transactions they send. */
export const openChains = ({ chains }: EngineSettings, relayerKey: Hex): ReadonlyMap<string, Chain> =>
  new Map(chains.map((chain) => [chain.id, createEvmChain({ settings: chain, relayerKey })]))
