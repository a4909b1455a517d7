import type { Prepared } from '../../interfaces'
import { writeOfSlot } from '../../protocol/agree/due-rows'
import type { SlotReport } from '../../protocol/attest/attestation'
import { type DeliveryPolicy, deliveryPolicyOf, type WritePolicy } from '../../protocol/delivery/policy'
import { type DeliveryRule, strictestRule } from '../../protocol/delivery/rules'
import type { NodeSupport } from '../../protocol/deploy/node-features'
import { RUN_KINDS } from '../../protocol/record/run-status'
import type { Catalogue } from '../../workflow/compile/resolve'
import type { LoadedVersion, PreparedRun } from './load'

type Version = Pick<LoadedVersion, 'bundle' | 'terms'>

const policies = new WeakMap<Version['bundle'], { terms: Version['terms']; catalogue: Catalogue; byRun: Map<string, DeliveryPolicy> }>()

/** Returns a version’s delivery policy, through a cache. */
export function policyOfVersion(catalogue: Catalogue, { bundle, terms }: Version, nodes: NodeSupport = 'current', isQueued?: boolean) {
  const known = policies.get(bundle)
  const cache =
    known?.terms === terms && known.catalogue === catalogue ? known : { terms, catalogue, byRun: new Map<string, DeliveryPolicy>() }
  const key = `${nodes}/${isQueued}`
  const policy = cache.byRun.get(key) ?? deliveryPolicyOf({ content: bundle.content, terms, nodes, isQueued }, catalogue)
  cache.byRun.set(key, policy)
  policies.set(bundle, cache)
  return policy
}

/** Returns what a run’s nodes supported when it was prepared. The run keeps those rules, even if nodes are upgraded before it ends. */
export const supportOf = ({ pendingWrites, queue }: Pick<Prepared, 'pendingWrites' | 'queue'>): NodeSupport =>
  pendingWrites ? 'current' : queue ? 'queues' : 'earlier'

/** Returns the delivery policy that a run follows. */
export const policyOfRun = (catalogue: Catalogue, loaded: PreparedRun): DeliveryPolicy =>
  policyOfVersion(catalogue, loaded, supportOf(loaded.run.prepared), RUN_KINDS[loaded.run.kind].isQueued)

type Placed = Pick<SlotReport, 'slot' | 'feeds'>

/** Returns the policies of the writes that these reports make. A group’s report makes several. */
export function writePoliciesOf({ writes }: DeliveryPolicy, ...reports: readonly Placed[]): WritePolicy[] {
  const slots = new Set(reports.flatMap((report) => report.feeds?.map(({ slot }) => slot) ?? writeOfSlot(writes, report.slot)?.slot ?? []))
  return writes.filter(({ slot }) => slots.has(slot))
}

/** Whether any write of a report has a property. */
export const hasWrite = (policy: DeliveryPolicy, report: Placed, property: 'isAtMostOnce' | 'commitsState'): boolean =>
  writePoliciesOf(policy, report).some((write) => write[property])

/** Returns the rule of a run that has signed these reports. */
export const ruleOf = (policy: DeliveryPolicy, reports: readonly Placed[]): DeliveryRule =>
  strictestRule(writePoliciesOf(policy, ...reports))
