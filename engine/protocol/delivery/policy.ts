import { familyOf } from '../../../bricks/kit/chains/chain-id'
import type { Catalogue } from '../../workflow/compile/catalogue'
import { ownEntryOf } from '../../workflow/graph/of-node'
import type { DeploymentTerms } from '../deploy/act'
import { type FeedOrder, feedOrderOf } from './feed-order'
import type { PlannedWrites } from './plan-traits'
import { type PlanTraits, planTraitsOf } from './plan-traits'
import { DELIVERY_RULES, type DeliveryReason, type DeliveryRule } from './rules'
import type { StateKind } from './state-kind'

/** A workflow as it is deployed. */
export interface PolicyInput {
  content: PlannedWrites
  /** Without terms, the policy has no `writes`. */
  terms?: Pick<DeploymentTerms, 'targets'>
  /** Overrides the trigger for one run. A call that is signed again is always queued. */
  isQueued?: boolean | undefined
}

/** One target of one settle step. */
interface Write {
  node: string
  slot: number
  chain: string
  isFeed: boolean
  /** Whether it must happen at most once. Repeating a feed write is harmless, unless the write is behind Only once. */
  isAtMostOnce: boolean
}

/** How one write is delivered. */
export interface WritePolicy extends Write, DeliveryRule {
  reason: DeliveryReason
  /** Whether its delivery stores the run’s state although other writes have failed. Otherwise the next run makes them all again. */
  commitsState: boolean
  /** Whether it carries only the latest value, so that a later run’s write supersedes it. */
  isLatestValue: boolean
  /** Whether the next scheduled run makes it again if it is lost after the state was stored. */
  isRepeatedIfLost: boolean
}

/** What a workflow’s runs wait for, when they store their state, and what becomes of a lost write. */
export interface DeliveryPolicy {
  /** Messages and events are queued. Those of a workflow without state or writes start in order, and run concurrently. */
  queue: 'none' | 'concurrent' | 'ordered'
  state: StateKind
  /** Whether a run also waits for a call that its starting state already records. */
  awaitsRecordedCalls: boolean
  /** Whether every call counts as made once it is signed, because runs are queued and no brick needs a call’s result. */
  hasOutbox: boolean
  feedOrder: FeedOrder | null
  writes: readonly WritePolicy[]
}

type Workflow = PlanTraits & { isQueued: boolean; hasFeedWrite: boolean; writes: readonly Write[] }

/**
 * Returns a workflow’s delivery policy. The coordinator, members, health and the deploy sheet all follow it.
 * @example deliveryPolicyOf({ content, terms }, catalogue).writes[0]?.nextRunAfter // 'signed'
 */
export function deliveryPolicyOf({ content, terms, ...input }: PolicyInput, catalogue: Catalogue): DeliveryPolicy {
  const targets = content.settlements.flatMap(({ node, slot }) =>
    (ownEntryOf(terms?.targets ?? {}, node) ?? []).map(({ chain, contract, feed }, index) => ({
      node,
      chain,
      slot: slot * 256 + index,
      isFeed: contract === 'feed' || feed === true,
    })),
  )
  const traits = planTraitsOf(content, catalogue, (id) => targets.every(({ node, isFeed }) => isFeed || node !== id))
  const { state, trackers } = traits
  const isOnce = (node: string) => trackers.some(({ writesOnce, outputs }) => writesOnce && outputs.includes(node))
  const workflow: Workflow = {
    ...traits,
    isQueued: input.isQueued ?? traits.hasQueuedTrigger,
    hasFeedWrite: content.settlements.some(({ feed }) => feed),
    writes: targets.map((target) => ({ ...target, isAtMostOnce: !target.isFeed || isOnce(target.node) })),
  }
  // A run sends its messages even if its writes fail, so a message that must not repeat needs the state to be stored by then.
  const hasOnceMessage = trackers.some(
    ({ writesOnce, outputs }) => writesOnce && outputs.some((id) => !content.settlements.some(({ node }) => node === id)),
  )
  // Only a later run can make good these writes if they are lost, and the stored state would keep it from doing so. That run also
  // repeats such a message, which the compiler warns of (`checkOnceMessages`).
  const needsLaterRun = ({ isFeed, isAtMostOnce }: Write) => state === 'guard' || (isFeed && isAtMostOnce)
  const writes = workflow.writes.map((write): WritePolicy => {
    const reason = reasonOf(write, workflow)
    const isTracked = trackers.some(({ outputs }) => outputs.includes(write.node))
    // A later payment is no substitute for an earlier one.
    const isPayment = content.settlements.some(({ node, account }) => account && node === write.node)
    return {
      ...write,
      reason,
      ...DELIVERY_RULES[reason],
      ...(hasOnceMessage && !needsLaterRun(write) && { stateStoredAt: 'signed' }),
      commitsState: state === 'history' || state === 'guard' || isTracked || reason === 'filtered_feed',
      isLatestValue: write.isFeed || (state === 'last_write' && traits.gated.has(write.node) && !isPayment),
      isRepeatedIfLost: write.isFeed && !traits.counted.has(write.node),
    }
  })
  const queueKind = state !== 'none' || content.settlements.length > 0 ? 'ordered' : 'concurrent'
  return {
    queue: workflow.isQueued ? queueKind : 'none',
    state,
    awaitsRecordedCalls: state === 'guard' || writes.some(({ reason }) => DELIVERY_RULES[reason].stateStoredAt === 'final'),
    hasOutbox: hasOutbox(workflow),
    feedOrder: feedOrderOf(content, catalogue),
    writes,
  }
}

function reasonOf(write: Write, workflow: Workflow): DeliveryReason {
  if (workflow.state === 'none' && !workflow.isQueued) return 'independent'
  return write.isAtMostOnce ? reasonOfCall(write, workflow) : reasonOfFeed(write, workflow)
}

function reasonOfFeed({ node, chain }: Write, { state, isQueued, counted, writes }: Workflow): DeliveryReason {
  if (state === 'guard' && counted.has(node)) return 'perform_once'
  const hasOneChain = writes.every((other) => other.chain === chain)
  // Nonces keep the rounds in the order of their messages, but waiting for one on a failing chain would delay the other chains.
  if (isQueued) return hasOneChain ? 'queued' : 'feed'
  // A Substrate chain carries one run at a time, so values that were signed earlier would only age in its queue.
  if (hasOneChain && familyOf(chain) === 'substrate') return 'substrate_feed'
  // The first delivery ends the wait, so it delays no chain that this step writes to.
  const ownChains = writes.flatMap((other) => (other.node === node ? other.chain : []))
  return counted.has(node) && writes.every((other) => ownChains.includes(other.chain)) ? 'filtered_feed' : 'feed'
}

function reasonOfCall({ node, chain, isFeed }: Write, workflow: Workflow): DeliveryReason {
  const { state, isQueued, trackers, hasFeedWrite, writes } = workflow
  if (state === 'guard') return 'perform_once'
  if (readsCalledChain(workflow)) return 'reads_called_chain'
  if (hasOutbox(workflow)) return familyOf(chain) === 'evm' ? 'queued' : 'substrate_call'
  if (!isFeed && familyOf(chain) === 'evm' && recordsCalls(workflow)) return isQueued ? 'queued' : 'recorded_call'
  const once = trackers.find(({ writesOnce, outputs }) => writesOnce && outputs.includes(node))
  if (once && writes.every((other) => !other.isFeed || once.outputs.includes(other.node))) return 'only_once'
  // A call that reverts or cannot be sent must not stop a feed. Unlike a feed’s only write, it can be signed again if it is lost.
  if (!isFeed && familyOf(chain) === 'evm' && writes.some((other) => !other.isAtMostOnce)) return isQueued ? 'queued' : 'call_with_feed'
  return hasFeedWrite || state === 'last_write' ? 'mined_call' : 'stateful_call'
}

/** Whether waiting for a call would hold up work that does not depend on it, or miss the run in which its condition is false. */
const recordsCalls = ({ trackers }: Workflow): boolean =>
  trackers.some(({ writesOnce, hasOtherOutputs, rearmedState }) => writesOnce && (hasOtherOutputs || rearmedState !== undefined))

/** Such a workflow could top up a balance twice. Waiting would not change what a queued run reads as of its trigger’s time. */
function readsCalledChain({ state, isQueued, chainsRead, chainsReadAtHead, writes }: Workflow): boolean {
  return state !== 'none' && writes.some(({ isFeed, chain }) => !isFeed && (isQueued ? chainsReadAtHead : chainsRead).includes(chain))
}

/** Whether a call counts as made once it is signed. No later run repeats a queued run’s call, so only bricks that need its result wait. */
const hasOutbox = (workflow: Workflow): boolean =>
  workflow.isQueued && workflow.state !== 'guard' && workflow.trackers.length === 0 && !readsCalledChain(workflow)
