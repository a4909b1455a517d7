import { familyOf } from '../../../bricks/kit/chains/chain-id'
import { confirmationsOf } from '../../protocol/delivery/confirmations'
import { deliveryPolicyOf, type PolicyInput, type WritePolicy } from '../../protocol/delivery/policy'
import { triggerOf } from '../../protocol/schedule/due'
import type { BundleStep } from '../../workflow/bundle/bundle'
import { type Catalogue, findBrick } from '../../workflow/compile/catalogue'
import { intervalsAfter } from '../../workflow/compile/run-times'
import { awaitedFinality, chainFinalityMs, finalityMs, longest, minedAfterMs, oldestRead, type PaceOf, RUN_MS } from './waits'

/** A workflow as it would be deployed, and the pace of its chains. */
export interface TimingInput extends Pick<PolicyInput, 'content' | 'terms'> {
  paceOf: PaceOf
  nowMs: number
}

export type Delays = ReturnType<typeof estimateDelays>

/** Estimates a workflow’s delays while nothing fails, and keeps the waits that they consist of. */
export function estimateDelays({ paceOf, nowMs, ...deployed }: TimingInput, catalogue: Catalogue) {
  const { steps } = deployed.content.plan
  const policy = deliveryPolicyOf(deployed, catalogue)
  const { trigger, watch, intervals, isPolled, pollMs } = estimatePolling({ content: deployed.content, paceOf, nowMs }, catalogue)
  const awaited = watch ? awaitedFinality(paceOf(watch.chain), watch) : 0
  const triggerMs = watch ? finalityMs(paceOf(watch.chain), awaited) : 0
  const proofMs = Math.max(0, ...steps.map(({ brick, version }) => findBrick(catalogue, brick, version)?.source?.proofDelayMs ?? 0))
  const read = oldestRead(steps, catalogue, watch, paceOf)
  const lagMs = sourceLagOf(steps, catalogue)
  // A message or an event does not wait for an old block to catch up. Its run only sees old data.
  const startMs = pollMs + Math.max(triggerMs, proofMs, isPolled ? Math.max(read?.ms ?? 0, lagMs) : 0)
  const chains = [...new Set(policy.writes.map(({ chain }) => chain))]
  const reactions = (chains.length > 0 ? chains : [null]).map((chain) => ({
    chain,
    ms: startMs + (chain ? minedAfterMs(chain, paceOf) : RUN_MS),
  }))

  const wait = longest(policy.writes.flatMap((write) => waitAfter(write, confirmationsOf(steps, catalogue), paceOf) ?? []))
  const stepMs = intervals.length > 0 ? Math.min(...intervals) : watch && 'everyBlocks' in watch ? pollMs : 0
  const toNextRun = (ms: number) => (stepMs === 0 ? ms : Math.ceil(ms / stepMs) * stepMs)
  const perMinute = (watch ?? trigger?.delivery)?.perMinute
  const triggerGapMs = Math.max(stepMs, perMinute ? 60_000 / perMinute : 0)
  // Perform once spends one run on noting the time, and then needs a check of a block from after that time.
  const recheckMs = policy.state === 'guard' ? toNextRun(Math.max(triggerMs, read ? read.ms + read.blockMs : 0, 1)) : 0
  const repeatMs = Math.max(triggerGapMs, toNextRun(wait?.ms ?? 0) + recheckMs)
  return {
    trigger,
    isPolled,
    awaited,
    triggerMs,
    read,
    lagMs,
    chains,
    reactions,
    repeatMs,
    wait: repeatMs <= triggerGapMs ? undefined : wait,
  }
}

/** Estimates how long a change waits for the trigger to look at it. */
export function estimatePolling({ content, paceOf, nowMs }: Pick<TimingInput, 'content' | 'paceOf' | 'nowMs'>, catalogue: Catalogue) {
  const trigger = triggerOf(content, catalogue)
  const watch = trigger?.watch ?? null
  const intervals = trigger ? intervalsAfter(trigger.next, nowMs) : []
  const isPolled = intervals.length > 0 || watch?.kind === 'block'
  // The engine looks at a watched chain once per block.
  const pollMs = watch ? paceOf(watch.chain).blockMs * ('everyBlocks' in watch ? watch.everyBlocks : 1) : Math.max(0, ...intervals)
  return { trigger, watch, intervals, isPolled, pollMs }
}

/** Returns how long the slowest source among some steps takes to follow a move. */
export const sourceLagOf = (steps: readonly BundleStep[], catalogue: Catalogue): number =>
  Math.max(0, ...steps.map(({ brick, version, config }) => findBrick(catalogue, brick, version)?.source?.averagingLagMs?.(config) ?? 0))

/** Returns what the next write waits for after this one, and how long that takes from the start of its run. */
function waitAfter({ chain, isFeed, nextRunAfter }: WritePolicy, confirmations: number | null, paceOf: PaceOf) {
  const pace = paceOf(chain)
  const waitFor = (until: 'mined' | 'final' | number, ms: number) => ({ chain, isFeed, until, ms: minedAfterMs(chain, paceOf) + ms })
  const final = waitFor('final', chainFinalityMs(pace))
  // A Substrate account carries one write at a time, whenever its runs start.
  if (familyOf(chain) === 'substrate') return final
  if (nextRunAfter !== 'final') return nextRunAfter === 'mined' ? waitFor('mined', 0) : undefined
  const confirmed = confirmations === null ? final : waitFor(confirmations, finalityMs(pace, confirmations))
  return final.ms <= confirmed.ms ? final : confirmed
}
