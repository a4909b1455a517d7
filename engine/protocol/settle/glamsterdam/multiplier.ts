import type { BundleContent } from '../../../workflow/bundle/bundle'
import type { Catalogue } from '../../../workflow/compile/catalogue'
import type { Compiled } from '../../../workflow/compile/plan'
import { ownEntryOf } from '../../../workflow/graph/of-node'
import { feedsPerReport, groupDeliveryGas } from '../../attest/group-call'
import type { DeploymentTerms } from '../../deploy/act'
import { deliveryGasOf } from '../delivery-gas'

/** Glamsterdam raises the gas for filling a storage slot from 22,100 to 110,020 (EIP-8037, EIP-8038). */
export const STORAGE_PRICE_FACTOR = 5
/** The most gas that a report can give its receiver within a transaction’s cap (EIP-7825). */
export const MAX_DELIVERY_GAS = 15_400_000
/** How much more gas than a typical answer the largest one needs. Each request chooses its callback’s gas. */
const LARGEST_ANSWER_EXTRA_GAS = { functions: 2_400_000, 'any-api': 2_900_000, vrf: 2_900_000 }

/** What new terms should sign on a chain that has Glamsterdam or may get it, and that does not charge for unused gas. */
export interface ForkGas {
  callMultiplier: number
  groupMultiplier: number
  maxDeliveryGas: number
}

/** Returns the most gas that each settle brick can give its receiver, before any multiplier. */
export const maxCallGasOf = (content: BundleContent | Compiled, catalogue: Catalogue): Record<string, number> =>
  Object.fromEntries(
    content.settlements.map(({ node, answer }) => [
      node,
      (deliveryGasOf(content, catalogue, node) ?? 0) + (answer ? LARGEST_ANSWER_EXTRA_GAS[answer.protocol] : 0),
    ]),
  )

interface Writes {
  targets: DeploymentTerms['targets']
  group: boolean | undefined
  /** The result of {@link maxCallGasOf}. Without it, nothing is added for the fork. */
  callGas: Readonly<Record<string, number>> | undefined
  /** The running version’s multiplier. */
  signed: number | undefined
  /** Keeps the running multiplier, unless the chain needs a higher one today. */
  skipsFork?: boolean
}

/**
 * Chooses the `deliveryMultiplier` of a chain’s terms: what the chain needs today, and as much for Glamsterdam as a transaction can provide.
 * A group alone needs nothing for the fork, because its reserve follows the storage prices.
 */
export function chooseDeliveryMultiplier(
  { id, deliveryMultiplier = 1, forkGas }: { id: string; deliveryMultiplier?: number | undefined; forkGas?: ForkGas | undefined },
  { targets, group, callGas, signed = 1, skipsFork }: Writes,
): number {
  const writes = Object.entries(targets).flatMap(([node, list]) => list.flatMap((one) => (one.chain === id ? { ...one, node } : [])))
  const calls = writes.filter(({ contract, feed }) => contract !== 'feed' && !feed)
  if (calls.length === 0) return Math.max(signed, group ? (forkGas?.groupMultiplier ?? deliveryMultiplier) : 1)
  if (!forkGas || !callGas || Math.max(signed, deliveryMultiplier) > STORAGE_PRICE_FACTOR) return Math.max(signed, deliveryMultiplier)
  const largest = Math.max(...calls.map(({ node }) => ownEntryOf(callGas, node) ?? 0))
  const grouped = group ? writes.length - calls.length : 0
  const gasWith = (times: number) => Math.max(largest * times, groupDeliveryGas(Math.min(grouped, feedsPerReport(times)), times))
  const lowerToFit = (times: number, maxGas: number): number =>
    times > 1 && gasWith(times) > maxGas ? lowerToFit(times - 1, maxGas) : times
  // A new version may raise a gas limit so far that the running multiplier no longer fits in any transaction.
  const needed = lowerToFit(Math.max(signed, deliveryMultiplier), MAX_DELIVERY_GAS)
  return Math.max(needed, skipsFork ? signed : lowerToFit(forkGas.callMultiplier, forkGas.maxDeliveryGas))
}
