/** A CAIP-2 id of an EVM chain, such as `eip155:1`. */
export const EVM_CHAIN_ID = /^eip155:\d{1,18}$/

/** A CAIP-2 id of a Substrate chain: `polkadot:` and the first 32 hex digits of its genesis hash. */
export const SUBSTRATE_CHAIN_ID = /^polkadot:[0-9a-f]{32}$/

/** A CAIP-2 id of a chain of either family. */
export const CHAIN_ID = /^(?:eip155:\d{1,18}|polkadot:[0-9a-f]{32})$/

/** Explains the id of a chain of another family, such as `stellar:testnet`. Returns undefined for any other value. */
export function explainChainFamily(id: unknown): string | undefined {
  const family = typeof id === 'string' ? /^(?!eip|polkadot:)([-a-z0-9]{3,8}):[-\w]{1,64}$/.exec(id)?.[1] : undefined
  return family && `The chain family “${family}” is not supported. Only EVM chains (eip155:…) and Substrate chains (polkadot:…) are.`
}

/** The error option of a chain id’s schema. `otherwise` is the message for a malformed id. */
export const chainIdError = (otherwise?: string) => ({ error: ({ input }: { input?: unknown }) => explainChainFamily(input) ?? otherwise })

/** The kinds of chain that workflows can read and write. Code that differs by family looks its implementation up under this key. */
export type ChainFamily = 'evm' | 'substrate'

/** Returns the family of a CAIP-2 chain id. */
export const familyOf = (chain: string): ChainFamily => (chain.startsWith('polkadot:') ? 'substrate' : 'evm')

const TRAITS = {
  evm: { hasContracts: true, hasGas: true, hasFeedHistory: true },
  substrate: { hasContracts: false, hasGas: false, hasFeedHistory: false },
} satisfies Record<ChainFamily, object>

/** Returns whether a chain’s writes go to contracts, whether they cost gas, and whether its feeds keep earlier values. */
export const traitsOf = (chain: string) => TRAITS[familyOf(chain)]

type OnChain = string | { chain: string } | { id: string }
const chainIdOf = (item: OnChain): string => (typeof item === 'string' ? item : 'chain' in item ? item.chain : item.id)

/** Splits chain ids, chains, or items that are on a chain, and keeps their order. */
export function splitByFamily<Item extends OnChain>(items: Iterable<Item>): Record<ChainFamily, Item[]> {
  const split: Record<ChainFamily, Item[]> = { evm: [], substrate: [] }
  for (const item of items) split[familyOf(chainIdOf(item))].push(item)
  return split
}

/** Whether any of a deployment’s targets is on a Substrate chain. */
export const hasSubstrateTarget = (targets: Readonly<Record<string, readonly { chain: string }[]>> = {}): boolean =>
  Object.values(targets).some((list) => list.some(({ chain }) => familyOf(chain) === 'substrate'))

/** Returns the CAIP-2 id of the Substrate chain with this genesis hash. */
export const substrateChainId = (genesis: string): string => `polkadot:${genesis.slice(2, 34).toLowerCase()}`

/** The id of the local EVM chain. */
export const LOCAL_CHAIN = 'eip155:31337'

/** The id of the local Substrate chain, whose simulator reports a fixed genesis hash. */
export const LOCAL_SUBSTRATE_CHAIN = `polkadot:${'45'.repeat(16)}`
