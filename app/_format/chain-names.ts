import type { ChainInfo, DeploymentSummary } from '@/app/_schemas'

/** The ids and names of this installation’s chains. */
export type NamedChains = readonly Pick<ChainInfo, 'id' | 'name'>[]

/** Replaces each CAIP-2 chain id in a text with the chain’s name. The id of a chain that is not configured stays. */
export const withChainNames = (text: string, chains: NamedChains): string =>
  text.replace(/\b(?:eip155:\d+|polkadot:[0-9a-f]{32})/g, (id) => chains.find((chain) => chain.id === id)?.name ?? id)

/** Names the chains that a deployment writes to. */
export const chainNamesOf = (deployment: Pick<DeploymentSummary, 'chains' | 'substrateChains'>, chains: NamedChains): string =>
  withChainNames([...deployment.chains, ...(deployment.substrateChains ?? [])].join(', '), chains)

/** Whether a chain exists only inside this installation, so that nobody else can rely on it. */
export const isTrialChain = ({ local, isExternal }: Partial<Pick<ChainInfo, 'local' | 'isExternal'>>): boolean =>
  local === true && !isExternal
