import { LOCAL_SUBSTRATE_CHAIN, substrateChainId } from './chain-id'
import type { Hex } from './hex'

/** A well-known Substrate chain, whose name and token are available even if no RPC node is configured for it. */
export interface KnownSubstrateChain {
  id: string
  name: string
  genesis: Hex
  token: { symbol: string; decimals: number }
  ss58Prefix: number
}

const DOT = { token: { symbol: 'DOT', decimals: 10 }, ss58Prefix: 0 }
const KSM = { token: { symbol: 'KSM', decimals: 12 }, ss58Prefix: 2 }
const PAS = { token: { symbol: 'PAS', decimals: 10 }, ss58Prefix: 0 }

const known = (name: string, network: typeof DOT, genesis: Hex): KnownSubstrateChain => ({
  id: substrateChainId(genesis),
  name,
  genesis,
  ...network,
})

/** The public Substrate chains that are known by name. */
export const SUBSTRATE_CHAINS = {
  polkadotAssetHub: known('Polkadot Asset Hub', DOT, '0x68d56f15f85d3136970ec16946040bc1752654e906147f7e43e9d539d7c3de2f'),
  polkadot: known('Polkadot', DOT, '0x91b171bb158e2d3848fa23a9f1c25182fb8e20313b2c1eb49219da7a70ce90c3'),
  kusamaAssetHub: known('Kusama Asset Hub', KSM, '0x48239ef607d7928874027a43a67689209727dfb3d3dc5e5b03a39bdc2eda771a'),
  kusama: known('Kusama', KSM, '0xb0a8d493285c2df73290dfb7e61f870f17b41801197a149ca93654499ea3dafe'),
  paseoAssetHub: known('Paseo Asset Hub', PAS, '0xd6eec26135305a8ad257a20d003357284c8aa03d0bdb2b357ab0a22371e11ef2'),
  paseo: known('Paseo', { ...PAS, ss58Prefix: 42 }, '0x374057be67b355151f271ff70c3db98308c62c8adc48dc6724b6a009a1a014fd'),
}

/** Returns the Asset Hub that holds the balances, staking and governance of this relay chain. Undefined for any other chain. */
export function assetHubOf(id: string): KnownSubstrateChain | undefined {
  const relay = (['polkadot', 'kusama', 'paseo'] as const).find((key) => SUBSTRATE_CHAINS[key].id === id)
  return relay && SUBSTRATE_CHAINS[`${relay}AssetHub`]
}

/** Returns the public chain with this CAIP-2 id, if it is known by name. */
export const knownSubstrateChain = (id: string): KnownSubstrateChain | undefined =>
  Object.values(SUBSTRATE_CHAINS).find((chain) => chain.id === id)

/**
 * Returns the name of a Substrate chain without the installation’s settings. An unknown chain is named by its id.
 * @example substrateChainName('polkadot:91b171bb158e2d3848fa23a9f1c25182') // => 'Polkadot'
 */
export const substrateChainName = (id: string): string =>
  id === LOCAL_SUBSTRATE_CHAIN ? 'Local Asset Hub' : (knownSubstrateChain(id)?.name ?? id)
