import type { ChainPreset } from '@/app/_schemas'
import { type ChainProfile, PROFILES } from '@/engine/server'

type Preset = Omit<ChainPreset, 'isAdded' | 'symbol'>
type Network = [profile: ChainProfile, ...rpcUrls: string[]]

// The URLs are listed here instead of taken from viem, so that an upgrade of viem cannot change them unchecked.
const MAINNETS: readonly Network[] = [
  [PROFILES.ethereum, 'https://ethereum.reth.rs/rpc', 'https://ethereum-rpc.publicnode.com'],
  [PROFILES.base, 'https://mainnet.base.org'],
  [PROFILES.arbitrum, 'https://arb1.arbitrum.io/rpc'],
  [PROFILES.optimism, 'https://mainnet.optimism.io'],
  // BNB Chain’s own mainnet nodes (bsc-dataseed…) have `eth_getLogs` disabled.
  [PROFILES.bsc, 'https://bsc.drpc.org', 'https://56.rpc.thirdweb.com'],
  // Polygon runs no public nodes of its own, for mainnet or for Amoy.
  [PROFILES.polygon, 'https://polygon.drpc.org', 'https://polygon-bor-rpc.publicnode.com'],
  [PROFILES.avalanche, 'https://api.avax.network/ext/bc/C/rpc', 'https://avalanche-c-chain-rpc.publicnode.com'],
  [PROFILES.polkadotHub, 'https://eth-rpc.polkadot.io', 'https://services.polkadothub-rpc.com/mainnet'],
]

const TESTNETS: readonly Network[] = [
  [PROFILES.sepolia, 'https://11155111.rpc.thirdweb.com', 'https://ethereum-sepolia-rpc.publicnode.com'],
  [PROFILES.baseSepolia, 'https://sepolia.base.org'],
  [PROFILES.arbitrumSepolia, 'https://sepolia-rollup.arbitrum.io/rpc'],
  [PROFILES.optimismSepolia, 'https://sepolia.optimism.io'],
  [PROFILES.bscTestnet, 'https://bsc-testnet-dataseed.bnbchain.org', 'https://bsc-testnet-rpc.publicnode.com'],
  [PROFILES.amoy, 'https://polygon-amoy.drpc.org', 'https://polygon-amoy-bor-rpc.publicnode.com'],
  [PROFILES.fuji, 'https://api.avax-test.network/ext/bc/C/rpc'],
  [PROFILES.polkadotHubTestnet, 'https://eth-rpc-testnet.polkadot.io', 'https://services.polkadothub-rpc.com/testnet'],
]

const toPreset = ([{ chainId, name }, ...rpcUrls]: Network, isTest: boolean): Preset => ({ id: `eip155:${chainId}`, name, isTest, rpcUrls })

/**
 * The chains that “Add a chain” offers, mainnets first, with public and rate-limited RPC URLs. Adding a chain copies its name and URLs, so
 * a change of this list does not affect a chain that was added.
 */
export const presets: readonly Preset[] = [
  ...MAINNETS.map((network) => toPreset(network, false)),
  ...TESTNETS.map((network) => toPreset(network, true)),
]
