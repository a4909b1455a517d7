import type { BundleContent } from '../../../workflow/bundle/bundle'
import type { Catalogue } from '../../../workflow/compile/catalogue'
import { ownEntryOf } from '../../../workflow/graph/of-node'
import type { DeploymentTerms } from '../../deploy/act'
import { quorumOfTerms } from '../../deploy/terms'
import { deliveryGasOf } from '../delivery-gas'
import { type ForkSettings, firstGenerationMultiplier, forkGasOf, GLAMSTERDAM_MULTIPLIER } from './chains'
import { chooseDeliveryMultiplier, maxCallGasOf, STORAGE_PRICE_FACTOR } from './multiplier'

/** What a first-generation feed’s first write, and the answer to a typical request, need under Glamsterdam. */
const NEEDED_GAS = { feed: 223_000, answer: 1_200_000 }
/** The least that either anchor uses for a call before the fork. The rest of a receipt’s gas is taken to be the receiver’s. */
export const leastAnchorGas = (signatures: number): number => 67_000 + 5_200 * signatures
const MAX_NAMED = 3

type Terms = Pick<DeploymentTerms, 'targets' | 'chains' | 'committee'>

/** A transaction that delivered one of a version’s reports. */
export interface PastDelivery {
  slot: number
  gasUsed: number
  atMs: number
}

/** Lists the writes to a chain whose gas limit is fixed, and has not been multiplied for Glamsterdam. */
export const unraisedWritesOf = ({ targets, chains }: Terms, settings: ForkSettings) =>
  Object.entries(targets).flatMap(([node, list]) =>
    list.flatMap(({ chain, contract, feed }, index) => {
      const isFeed = contract === 'feed' || feed === true
      if (chain !== settings.id || (chains && isFeed)) return []
      const multiplier = chains ? (chains[chain]?.deliveryMultiplier ?? 1) : firstGenerationMultiplier(settings, isFeed)
      return multiplier < GLAMSTERDAM_MULTIPLIER ? { node, index, isFeed, multiplier } : []
    }),
  )

/**
 * Warns if a version’s writes to a chain may run out of gas under Glamsterdam. A call is safe if its limit covers its `deliveries` even if
 * they did nothing but fill storage. Any write is safe once it has been delivered after the fork.
 */
export function forkWarningOf(
  { content, terms, deliveries }: { content: BundleContent; terms: Terms; deliveries: readonly PastDelivery[] },
  chain: ForkSettings & { name: string; blockGasLimit: number | null; glamsterdamMs: number },
  catalogue: Catalogue,
): { code: string; message: string; remedy: string } | undefined {
  const { id, name, glamsterdamMs } = chain
  const anchorGas = leastAnchorGas(quorumOfTerms(terms).q)
  const short = unraisedWritesOf(terms, chain).filter(({ node, index, isFeed, multiplier }) => {
    const point = content.settlements.find((one) => one.node === node)
    const own = deliveries.filter(({ slot }) => point && slot === point.slot * 256 + index)
    if (own.some(({ atMs }) => atMs >= glamsterdamMs)) return false
    const limit = (deliveryGasOf(content, catalogue, node) ?? 0) * multiplier
    if (isFeed || point?.answer) return limit < NEEDED_GAS[isFeed ? 'feed' : 'answer']
    return own.length === 0 || own.some(({ gasUsed }) => limit < (gasUsed - anchorGas) * STORAGE_PRICE_FACTOR)
  })
  if (short.length === 0) return undefined

  function remedy(): string {
    const signed = terms.chains && ownEntryOf(terms.chains, id)
    if (!signed) return `Ask an admin to set “Gas multiplier” in the settings of ${name} to ${GLAMSTERDAM_MULTIPLIER}.`
    const writes = { targets: terms.targets, group: signed.group, callGas: maxCallGasOf(content, catalogue), signed: 1 }
    const wanted = chooseDeliveryMultiplier({ id, forkGas: forkGasOf(chain, chain, null) }, writes)
    return wanted > (signed.deliveryMultiplier ?? 1)
      ? `Sign a version with a deliveryMultiplier of ${wanted}: choose Deploy in the editor, or run “phat deploy” with --gas-multiplier ${id}=${wanted}. Unused gas is free, and all addresses stay the same.`
      : `A higher multiplier would not fit in a transaction on ${name}. Check that the gas limits cover the storage that the calls fill.`
  }
  const nodes = [...new Set(short.map(({ node }) => `“${node}”`))]
  const named = `${nodes.slice(0, MAX_NAMED).join(', ')}${nodes.length > MAX_NAMED ? ` and ${nodes.length - MAX_NAMED} more` : ''}`
  const since = glamsterdamMs > 0 ? ` from ${new Date(glamsterdamMs).toISOString().slice(0, 16).replace('T', ' ')} UTC on` : ''
  return {
    code: 'fork_gas_low',
    message: `The Glamsterdam fork makes new storage on ${name} five times as expensive${since}. The writes of ${named} may then run out of gas.`,
    remedy: remedy(),
  }
}
