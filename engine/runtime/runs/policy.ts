import { writeOfSlot } from '../../protocol/agree/due-rows'
import type { SlotReport } from '../../protocol/attest/attestation'
import { type DeliveryPolicy, deliveryPolicyOf, type WritePolicy } from '../../protocol/delivery/policy'
import { type DeliveryRule, strictestRule } from '../../protocol/delivery/rules'
import { RUN_KINDS } from '../../protocol/record/run-status'
import type { Catalogue } from '../../workflow/compile/resolve'
import type { LoadedVersion, PreparedRun } from './load'

type Version = Pick<LoadedVersion, 'bundle' | 'terms'>

const policies = new WeakMap<Version['bundle'], { terms: Version['terms']; catalogue: Catalogue; byRun: Map<string, DeliveryPolicy> }>()

/** Returns a version’s delivery policy, through a cache. */
export function policyOfVersion(catalogue: Catalogue, { bundle, terms }: Version, isQueued?: boolean) {
  const known = policies.get(bundle)
  const cache =
    known?.terms === terms && known.catalogue === catalogue ? known : { terms, catalogue, byRun: new Map<string, DeliveryPolicy>() }
  const key = String(isQueued)
  const policy = cache.byRun.get(key) ?? deliveryPolicyOf({ content: bundle.content, terms, isQueued }, catalogue)
  cache.byRun.set(key, policy)
  policies.set(bundle, cache)
  return policy
}

/** Returns the delivery policy that a run follows. */
export function policyOfRun(catalogue: Catalogue, loaded: PreparedRun): DeliveryPolicy {
  const { kind, prepared } = loaded.run
  const policy = policyOfVersion(catalogue, loaded, RUN_KINDS[kind].isQueued)
  if (prepared.pendingWrites || policy.state === 'none' || policy.hasOutbox) return policy
  // A stored run without `pendingWrites` was signed without storing its state. No run may start before it is final, or a call could repeat.
  const writes = policy.writes.map((write): WritePolicy => ({ ...write, nextRunAfter: 'final', stateStoredAt: 'final' }))
  return { ...policy, writes }
}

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
