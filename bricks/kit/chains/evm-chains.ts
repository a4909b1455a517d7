/** What is known of an EVM chain without asking it. */
interface EvmChain {
  /** The display name. Messages use the chain’s id if there is none. */
  name?: string
  /** The symbol of the native coin. */
  coin: string
  /** A testnet’s coin has no market price. */
  isTestnet?: true
  explorer?: string
}

/** Moonbeam’s networks (1284, 1285, 1287) have shut down. Their entries serve the past transactions of installations that added them. */
const CHAINS = {
  'eip155:1': { name: 'Ethereum', coin: 'ETH', explorer: 'https://etherscan.io' },
  'eip155:10': { name: 'OP Mainnet', coin: 'ETH', explorer: 'https://explorer.optimism.io' },
  'eip155:56': { name: 'BNB Smart Chain', coin: 'BNB', explorer: 'https://bscscan.com' },
  'eip155:97': { coin: 'BNB', isTestnet: true, explorer: 'https://testnet.bscscan.com' },
  'eip155:100': { name: 'Gnosis', coin: 'DAI', explorer: 'https://gnosisscan.io' },
  'eip155:137': { name: 'Polygon', coin: 'POL', explorer: 'https://polygonscan.com' },
  'eip155:1284': { coin: 'GLMR', explorer: 'https://moonscan.io' },
  'eip155:1285': { coin: 'MOVR', explorer: 'https://moonriver.moonscan.io' },
  'eip155:1287': { coin: 'DEV', isTestnet: true, explorer: 'https://moonbase.moonscan.io' },
  'eip155:8453': { name: 'Base', coin: 'ETH', explorer: 'https://basescan.org' },
  'eip155:31337': { name: 'Local chain', coin: 'ETH', isTestnet: true },
  'eip155:42161': { name: 'Arbitrum One', coin: 'ETH', explorer: 'https://arbiscan.io' },
  'eip155:43113': { coin: 'AVAX', isTestnet: true, explorer: 'https://testnet.snowtrace.io' },
  'eip155:43114': { name: 'Avalanche C-Chain', coin: 'AVAX', explorer: 'https://snowscan.xyz' },
  'eip155:80002': { coin: 'POL', isTestnet: true, explorer: 'https://amoy.polygonscan.com' },
  'eip155:84532': { name: 'Base Sepolia', coin: 'ETH', isTestnet: true, explorer: 'https://sepolia.basescan.org' },
  'eip155:421614': { coin: 'ETH', isTestnet: true, explorer: 'https://sepolia.arbiscan.io' },
  'eip155:11155111': { name: 'Sepolia', coin: 'ETH', isTestnet: true, explorer: 'https://sepolia.etherscan.io' },
  'eip155:11155420': { coin: 'ETH', isTestnet: true, explorer: 'https://testnet-explorer.optimism.io' },
  'eip155:420420417': { name: 'Polkadot Hub TestNet', coin: 'PAS', isTestnet: true, explorer: 'https://blockscout-testnet.polkadot.io' },
  'eip155:420420418': { name: 'Kusama Hub', coin: 'KSM', explorer: 'https://blockscout-kusama.polkadot.io' },
  'eip155:420420419': { name: 'Polkadot Hub', coin: 'DOT', explorer: 'https://blockscout.polkadot.io' },
} as const satisfies Record<string, EvmChain>

/** The CAIP-2 id of a well-known EVM chain. */
export type KnownEvmChain = keyof typeof CHAINS

/**
 * Well-known EVM chains, by CAIP-2 id. `npm run generate` copies their names into `chain-names.gen.ts`, so that the editor’s first load has
 * no other column.
 */
export const EVM_CHAINS: ReadonlyMap<string, EvmChain> = new Map(Object.entries(CHAINS))

/** Returns the symbol of a well-known chain’s native coin. */
export const coinOf = (id: KnownEvmChain): string => CHAINS[id].coin
