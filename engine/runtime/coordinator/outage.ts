import { formatDuration, type QuorumPolicy } from '../../../bricks/kit'
import { finalityLagOf } from '../../../bricks/kit/chains/finality-lag'
import { readsAtTrigger } from '../../../bricks/kit/chains/trigger-block'
import { commonCause } from '../../protocol/agree/common-cause'
import { MARGIN_MS } from '../../protocol/health/nodes-behind'
import type { BundleContent } from '../../workflow/bundle/bundle'
import { type Catalogue, findBrick } from '../../workflow/compile/catalogue'
import type { EndReason } from '../runs/finish'
import type { MemberRefusal } from './ask-members'

/** The faults of a member that cannot observe until its chain or its database is back, or until an earlier run’s call has expired. */
const OUTAGE_CODES = ['chain_behind', 'chain_unreachable', 'database_down', 'node_behind', 'state_reserved', 'retry_too_early']
const NEW_RUN = 'Start a new run, send the message again, retry the event, or wait for the next scheduled run.'

/** Returns the members that are being retried because of an outage. */
export const waitingMembers = (transientErrors: readonly MemberRefusal[]): MemberRefusal[] =>
  transientErrors.filter(({ fault }) => OUTAGE_CODES.includes(fault.code))

/** Returns the reason that a postponed run shows. */
export function whyPostponed(waiting: readonly MemberRefusal[], policy: QuorumPolicy): string {
  const failures = waiting.map(({ fault }) => [{ fault }])
  return (
    commonCause(failures, policy)?.message ?? 'The run waits for workers that are offline, or cannot reach their chain or their database.'
  )
}

/** Returns the error for which more than f members are being retried. An outage is left out, because it postpones the run with its own reason. */
export function whyRetried(transientErrors: readonly MemberRefusal[], policy: QuorumPolicy): string | undefined {
  const failures = transientErrors.filter(({ fault }) => !OUTAGE_CODES.includes(fault.code)).map(({ fault }) => [{ fault }])
  return commonCause(failures, policy)?.message
}

/** Explains a run whose trigger a reorg has removed. It uses only wording that more than f members share. */
export function whyReplaced(replaced: readonly MemberRefusal[], policy: QuorumPolicy): Required<EndReason> {
  const messages = replaced.map(({ fault }) => fault.message)
  const shared = messages.find((message) => messages.filter((other) => other === message).length > policy.f)
  return {
    reason: shared ?? 'The block that started this run was replaced.',
    code: 'block_replaced',
    remedy: 'No action is needed: events in the new blocks start their own runs.',
  }
}

/** Returns the remark for a run whose set combines observations that are up to `gapMs` apart. */
export const interruptionNote = (gapMs: number): string => `The workers observed up to ${formatRoughly(gapMs)} apart.`

/** Explains a run whose members saw different values before and after an outage. `count` states how many of them agree. */
export const whyChanged = (gapMs: number, count: string): Required<Pick<EndReason, 'reason' | 'remedy'>> => ({
  reason: `The run was interrupted for ${formatRoughly(gapMs)}, and the values from before and after do not agree. ${count}`,
  remedy: `A worker observes each run only once. ${NEW_RUN}`,
})

/** Explains a run whose observations, made `ageMs` ago, expired during an outage. */
export const whyExpiredInOutage = (ageMs: number, validityMs: number): Required<EndReason> => ({
  reason: `The run was interrupted, and its observations expired: they are ${formatRoughly(ageMs)} old, and a report is valid for ${formatDuration(validityMs)}.`,
  code: 'run_interrupted',
  remedy: `${NEW_RUN} Deploy with a longer validity to let runs survive longer outages.`,
})

/** Formats a duration in whole seconds, or in whole minutes from five minutes on. */
function formatRoughly(ms: number): string {
  const unitMs = ms < 300_000 ? 1_000 : 60_000
  return formatDuration(Math.round(ms / unitMs) * unitMs)
}

/**
 * Returns how long after its due time a run may still wait for a chain. A feed gets the time of the observation, so a value that is read
 * as of the trigger’s time would seem newer by the wait. Until that time’s block is final, waiting adds nothing to the value’s age.
 */
export function maxReadWaitMs({ plan, settlements }: BundleContent, catalogue: Catalogue): number {
  if (!settlements.some(({ feed }) => feed)) return Number.POSITIVE_INFINITY
  const trigger = plan.steps.find(({ part }) => part === 'trigger')
  const waits = plan.steps.flatMap(({ brick, version, config, inputs }) => {
    const source = findBrick(catalogue, brick, version)?.source
    const read = source?.blockRead?.(config)
    const isAtTrigger = inputs.at
      ? inputs.at.node === trigger?.id && readsAtTrigger({ block: String(config.block) })
      : source?.readsAtTrigger?.(config)
    return read && isAtTrigger
      ? MARGIN_MS + (finalityLagOf({ chain: read.chain, block: 'final-at-time', finality: read.tag })?.lagMs ?? 0)
      : []
  })
  return Math.min(...waits)
}

/** Explains why a run stopped waiting for its chain. */
export const whyReadOutdated = (waiting: readonly MemberRefusal[], policy: QuorumPolicy): EndReason => ({
  code: waiting.some(({ fault }) => fault.code === 'node_behind') ? 'node_behind' : 'chain_unreachable',
  reason: `${whyPostponed(waiting, policy)} The run stopped waiting, because its value would be too old for a feed.`,
  remedy: `Check the chain’s RPC node, or add another RPC URL. ${NEW_RUN}`,
})
