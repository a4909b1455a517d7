import type { NewOpenItem } from '../../../interfaces'
import type { TailResult } from '../../../protocol/attest/evaluate-tail'
import { triggerItem } from '../../../protocol/record/lost-work'
import { jobKeyOf } from '../../../protocol/settle/safe-batch/item-keys'
import type { Bundle } from '../../../workflow/bundle/bundle'
import { ownEntryOf } from '../../../workflow/graph/of-node'

/** The item that a run’s Safe steps open by failing before they have a report, and the earlier such items that they replace. */
export interface FaultItems {
  openItems: NewOpenItem[]
  supersedes: string[]
}

/**
 * Returns the item of a scheduled run whose payments could not be encoded, for example because the list is too long. The next run reads the
 * same list, so it is no remedy until it gets past that step.
 */
export function faultItemsOf({ content }: Bundle, { traces }: Pick<TailResult, 'traces'>): FaultItems {
  const steps = content.settlements.flatMap(({ node, account }) =>
    account ? [{ node, key: `${jobKeyOf(account)}/fault`, trace: ownEntryOf(traces, node) }] : [],
  )
  const [failed] = steps.flatMap(({ node, key, trace }) =>
    trace?.fault ? [{ ...triggerItem({ reason: `${node}: ${trace.fault.message}`, remedy: trace.fault.remedy }), key }] : [],
  )
  const replaced = steps.filter(({ key, trace }) => trace?.state === 'ok' || trace?.isNothingDue || key === failed?.key)
  return { openItems: failed ? [failed] : [], supersedes: replaced.map(({ key }) => key) }
}
