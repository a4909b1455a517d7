import type { NewOpenItem } from '../../../interfaces'
import type { TailResult } from '../../../protocol/attest/evaluate-tail'
import { requestOf } from '../../../protocol/payments/requests'
import { triggerItem } from '../../../protocol/record/lost-work'
import { faultKeyOf, jobKeyOf, missedKeyOf, PAYMENTS_ITEM_KEY } from '../../../protocol/settle/safe-batch/item-keys'
import { accountOf } from '../../../workflow/compile/accounts'
import { listedKeysOf } from '../../../workflow/compile/pay-list/account-items'
import { ownEntryOf } from '../../../workflow/graph/of-node'
import type { RuntimeDeps } from '../../deps'
import type { PreparedRun } from '../load'
import { isPolledBy, paymentJobOf } from './list-job'
import { recordFailure } from './record-failure'

/** The item that a run’s Safe steps open by failing before they have a report, and the earlier such items that they replace. */
export interface FaultItems {
  openItems: NewOpenItem[]
  supersedes: string[]
}

const RELIST_REMEDY =
  'This item closes when later runs have listed all of this run’s ids. Otherwise, check that they are paid, and dismiss it.'
const DISMISS_REMEDY = 'No later run closes this item. Check that all of this run’s payments are made, and then dismiss it.'
const MISSED_REMEDY = 'Earlier runs have failed too. This item replaces theirs, so see the list of runs for all that were missed.'

/**
 * Returns the item of a scheduled run whose payments could not be encoded, for example because the list is too long, and records the ids
 * that it stands for. An API that lists only recent ids may drop them. A single payment without an id is never listed again, so its item
 * waits for the owner.
 */
export async function recordFaults(
  deps: Pick<RuntimeDeps, 'store' | 'clock' | 'catalogue'>,
  { run, bundle: { content } }: PreparedRun,
  { traces }: Pick<TailResult, 'traces'>,
): Promise<FaultItems | undefined> {
  if (!isPolledBy(run, undefined)) return undefined
  const steps = content.settlements.flatMap(({ node, account }) => {
    const trace = ownEntryOf(traces, node)
    const hasRun = trace && (trace.fault || trace.state === 'ok' || trace.isNothingDue)
    return account && hasRun ? [{ node, account, trace }] : []
  })
  if (steps.length === 0) return undefined
  const supersedes = steps.map(({ account }) => faultKeyOf(jobKeyOf(account)))
  const failed = steps.flatMap(({ node, account, trace: { fault, inputs } }) => {
    if (!fault) return []
    const listed = listedKeysOf(content, deps.catalogue, node, inputs)
    const isList = accountOf(content, deps.catalogue, node)?.ids?.field !== undefined
    const requests = listed.flatMap((key) => (key ? requestOf({ key, calls: [] }, []) : []))
    return [{ node, account, fault, requests, needsOwner: !isList && listed.includes(undefined) }]
  })
  const [first] = failed
  if (!first) return { openItems: [], supersedes }

  const reason = failed.map(({ node, fault }) => `${node}: ${fault.message}`).join(' ')
  const item = triggerItem({ code: first.fault.code, reason, remedy: first.fault.remedy })
  let hasPayments = false
  for (const { account, requests } of failed) {
    hasPayments = (await recordFailure(deps, paymentJobOf(run, account), { run, item, isPolled: true, requests })) || hasPayments
  }
  const withKey = (key: string, ...advice: string[]) => [{ ...item, key, remedy: [item.remedy, ...advice].join(' ') }]
  const missed = failed.find(({ needsOwner }) => needsOwner)
  if (missed) {
    const key = missedKeyOf(jobKeyOf(missed.account))
    const earlier = (await deps.store.hadOpenItem(run, key)) ? [MISSED_REMEDY] : []
    return { openItems: withKey(key, DISMISS_REMEDY, ...earlier), supersedes: [...supersedes, key] }
  }
  return { openItems: hasPayments ? withKey(PAYMENTS_ITEM_KEY, RELIST_REMEDY) : withKey(faultKeyOf(jobKeyOf(first.account))), supersedes }
}
