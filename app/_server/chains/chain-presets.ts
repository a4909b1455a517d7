import {
  arbitrum,
  arbitrumSepolia,
  avalanche,
  avalancheFuji,
  base,
  baseSepolia,
  bsc,
  bscTestnet,
  mainnet,
  moonbaseAlpha,
  moonbeam,
  optimism,
  optimismSepolia,
  polygon,
  polygonAmoy,
  sepolia,
} from 'viem/chains'
import type { ChainPreset } from '@/app/_schemas'

type Preset = Omit<ChainPreset, 'isAdded' | 'symbol'>

const known = [mainnet, base, arbitrum, optimism, bsc, polygon, avalanche, moonbeam]
const tests = [sepolia, baseSepolia, arbitrumSepolia, optimismSepolia, bscTestnet, polygonAmoy, avalancheFuji, moonbaseAlpha]

/** A second public address, where the chain’s own is often busy. */
const MORE: Readonly<Record<number, string>> = {
  [mainnet.id]: 'https://ethereum-rpc.publicnode.com',
  [sepolia.id]: 'https://ethereum-sepolia-rpc.publicnode.com',
  [bsc.id]: 'https://bsc-dataseed1.binance.org',
  [polygon.id]: 'https://polygon-bor-rpc.publicnode.com',
  [polygonAmoy.id]: 'https://rpc-amoy.polygon.technology',
  [avalanche.id]: 'https://avalanche-c-chain-rpc.publicnode.com',
}

const presetOf = ({ id, name, rpcUrls }: (typeof known)[number] | (typeof tests)[number], isTest: boolean): Preset => {
  const more = MORE[id]
  return { id: `eip155:${id}`, name, isTest, rpcUrls: [...rpcUrls.default.http, ...(more === undefined ? [] : [more])] }
}

/** Chains that are known by name, those with money first. The addresses are the chains’ public ones, which anybody may ask a little. */
export const presets: readonly Preset[] = [
  ...known.map((chain) => presetOf(chain, false)),
  {
    id: 'eip155:420420419',
    name: 'Polkadot Hub',
    isTest: false,
    rpcUrls: ['https://eth-rpc.polkadot.io', 'https://services.polkadothub-rpc.com/mainnet'],
  },
  ...tests.map((chain) => presetOf(chain, true)),
  {
    id: 'eip155:420420417',
    name: 'Polkadot Hub TestNet',
    isTest: true,
    rpcUrls: ['https://eth-rpc.testnet.polkadot.io', 'https://services.polkadothub-rpc.com/testnet'],
  },
]
