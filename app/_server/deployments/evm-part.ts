import { familyOf } from '@/bricks/kit/chains/chain-id'
import type { BundleContent, DeploymentTerms } from '@/engine/core'

const isEvm = (chain: string) => familyOf(chain) === 'evm'

/** Removes the Substrate targets from a version, and the settle steps that have no others. A step without any target stays, as an error. */
export function evmPartOf<Content extends Pick<BundleContent, 'settlements'>, Terms extends Pick<DeploymentTerms, 'targets' | 'chains'>>(
  content: Content,
  terms: Terms,
): { content: Content; terms: Terms } {
  const kept = Object.entries(terms.targets).map(([node, targets]) => [node, targets.filter(({ chain }) => isEvm(chain))] as const)
  const settlements = content.settlements.filter((point) => !kept.some(([node, targets]) => node === point.node && targets.length === 0))
  const chains = terms.chains && Object.fromEntries(Object.entries(terms.chains).filter(([chain]) => isEvm(chain)))
  return { content: { ...content, settlements }, terms: { ...terms, targets: Object.fromEntries(kept), ...(chains && { chains }) } }
}
