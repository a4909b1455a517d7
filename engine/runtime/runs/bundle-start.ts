import type { Hex } from 'viem'
import { Fault } from '../../../bricks/kit'
import { deliveryPolicyOf } from '../../protocol/delivery/policy'
import type { DeploymentTerms } from '../../protocol/deploy/act'
import { owedWritesOf } from '../../protocol/paydays/owed-writes'
import { type BundleRequests, bundleRequests } from '../../protocol/schedule/contention'
import { type Trigger, triggerOf } from '../../protocol/schedule/due'
import { requestContractOf } from '../../protocol/settle/answers/request-contract'
import type { BundleStep } from '../../workflow/bundle/bundle'
import { loadBundle } from '../../workflow/bundle/migrate-bundle'
import { type Catalogue, findBrick } from '../../workflow/compile/resolve'

/** The properties of a bundle that are needed to start its runs. */
export interface BundleStart {
  /** Whether a run can start only once the previous one has ended or become non-blocking. */
  exclusive: boolean
  /** How its messages are queued. */
  queue: 'ordered' | 'concurrent'
  /** How long a webhook caller waits for the run’s response, in ms; 0 if no brick responds to the caller. */
  answerMs: number
  requests: BundleRequests
  /** Whether each scheduled time owes a payment. */
  hasPaydays: boolean
  /** Returns the trigger as configured for one deployment, or null if this installation lacks its brick. A request trigger needs `terms`. */
  triggerFor(deployment: Hex, terms?: Pick<DeploymentTerms, 'chains'>): Trigger | null
}

/** Parses a bundle into a `BundleStart`. Only what `triggerOf` needs is retained, which keeps cached entries small. */
export function readBundleStart(bundleText: string, bundleId: string, catalogue: Catalogue): BundleStart {
  const { content } = loadBundle(bundleText, catalogue, bundleId)
  const settlements = content.settlements.filter(({ answer }) => answer)
  const isNeeded = ({ part, brick, version, config }: BundleStep) =>
    part === 'trigger' ||
    settlements.length > 0 ||
    findBrick(catalogue, brick, version)?.randomness?.beacon ||
    findBrick(catalogue, brick, version)?.settle?.paydayInput?.(config)
  const plan = { ...content.plan, steps: content.plan.steps.filter(isNeeded) }
  const waits = content.plan.steps.map(
    ({ brick, version, config }) => findBrick(catalogue, brick, version)?.effect?.answer?.withinMs(config) ?? 0,
  )
  const hasForm = plan.steps.some(({ brick, version }) => findBrick(catalogue, brick, version)?.trigger?.form)
  const policy = deliveryPolicyOf({ content, isQueued: true }, catalogue)
  return {
    answerMs: Math.max(0, ...waits),
    // A typed value must not overtake its correction on the way to a feed.
    exclusive: policy.state !== 'none' || (hasForm && content.settlements.some(({ feed }) => feed)),
    queue: policy.queue === 'ordered' ? 'ordered' : 'concurrent',
    hasPaydays: owedWritesOf(content, catalogue).length > 0,
    requests: bundleRequests(content, catalogue),
    triggerFor: (deployment, terms = {}) =>
      triggerOf({ plan }, catalogue, deployment, requestContractOf({ settlements }, terms, deployment)),
  }
}

/** Returns the trigger unless it is null. @throws {Fault} `brick_unknown`. */
export function requireTrigger(trigger: Trigger | null): Trigger {
  if (trigger) return trigger
  throw new Fault('brick_unknown', 'This installation lacks the trigger’s brick.', { remedy: 'Upgrade Phat Bricks.' })
}
