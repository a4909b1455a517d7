import type { NewOpenItem } from '../../../interfaces'
import type { TailResult } from '../../../protocol/attest/evaluate-tail'
import { triggerItem } from '../../../protocol/record/lost-work'
import { faultKeysOf, jobKeyOf } from '../../../protocol/settle/safe-batch/item-keys'
import type { Bundle } from '../../../workflow/bundle/bundle'
import type { Catalogue } from '../../../workflow/compile/catalogue'
import { listedKeysOf } from '../../../workflow/compile/pay-list/account-items'
import { ownEntryOf } from '../../../workflow/graph/of-node'

/** The item that a run’s Safe steps open by failing before they have a report, and the earlier such items that they replace. */
export interface FaultItems {
  openItems: NewOpenItem[]
  supersedes: string[]
}

const RELIST_REMEDY = 'This item closes when a later run lists all of this run’s ids. Otherwise, check that they are paid, and dismiss it.'
const DISMISS_REMEDY = 'No later run closes this item. Check that all of this run’s payments are made, and then dismiss it.'
const MISSED_REMEDY = 'Earlier runs have failed too. This item replaces theirs, so see the list of runs for all that were missed.'

/**
 * Returns the item of a scheduled run whose payments could not be encoded, for example because the list is too long. None of its ids was
 * paid, and an API that lists only recent ones may drop them, so only a run that lists them all replaces the item. A payment without an id is
 * never listed again, so its item waits for the owner.
 */
export function faultItemsOf(
  { content }: Bundle,
  catalogue: Catalogue,
  { traces }: Pick<TailResult, 'traces'>,
  openKeys: readonly string[],
): FaultItems {
  const steps = content.settlements.flatMap(({ node, account }) => {
    const trace = ownEntryOf(traces, node)
    if (!account || !trace || !(trace.fault || trace.state === 'ok' || trace.isNothingDue)) return []
    return [{ node, jobKey: jobKeyOf(account), fault: trace.fault, listed: listedKeysOf(content, catalogue, node, trace.inputs) }]
  })
  const supersedes = steps.flatMap(({ jobKey, fault, listed }) => (fault ? [] : faultKeysOf(jobKey, listed, false, openKeys).supersedes))
  const [failed, ...others] = steps.flatMap(({ fault, ...step }) => (fault ? [{ ...step, fault }] : []))
  if (!failed) return { openItems: [], supersedes }
  // A run has one such item, whose key cannot list the ids of other jobs.
  const listed = others.length > 0 ? [...failed.listed, undefined] : failed.listed
  const own = faultKeysOf(failed.jobKey, listed, true, openKeys)
  const reason = [failed, ...others].map(({ node, fault }) => `${node}: ${fault.message}`).join(' ')
  const closing = own.needsOwner ? [DISMISS_REMEDY] : listed.length > 0 ? [RELIST_REMEDY] : []
  if (own.needsOwner && openKeys.includes(own.key)) closing.push(MISSED_REMEDY)
  const item = triggerItem({ reason, remedy: [failed.fault.remedy, ...closing].join(' ') })
  return { openItems: [{ ...item, key: own.key }], supersedes: [...supersedes, ...own.supersedes] }
}
