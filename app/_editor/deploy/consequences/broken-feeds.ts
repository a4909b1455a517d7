import type { FeedChange } from '@/app/_schemas'
import { shortenId } from '@/app/_ui/format'
import { type BundleContent, type BundleStep, type ChainTerms, writeGapOf } from '@/engine/core'
import type { Consequence } from './consequence'
import { consequenceTexts } from './texts'
import { brickOf, catalogue, changedSettings, describeSetting, matchSteps, stepsBefore, titleOf, type Versions } from './version'
import { isGuard, isGuardSetting } from './weakened-guards'

const texts = consequenceTexts.feed

type Feed = NonNullable<FeedChange['now']>
type ChainSettings = Readonly<Record<string, ChainTerms>> | undefined

/** Schedules are compared from a fixed time, so that the words of a consequence, and its acknowledgement, do not depend on the clock. */
const SCHEDULE_START_MS = Date.UTC(2026, 0, 1)
/** Settings of a source that affect how it is fetched, but not which quantity it gives. */
const FETCH_SETTINGS = ['timeoutMs', 'retries', 'maxBytes', 'headers', 'sources', 'custom', 'convention', 'pair', 'confirmed']

/** What an upgrade does to the readers of each running feed: it abandons the address, or changes what or how often is written to it. */
export function listBrokenFeeds(
  feeds: readonly FeedChange[],
  versions: Versions | undefined,
  chains: Record<'was' | 'now', ChainSettings>,
): Consequence[] {
  return feeds.flatMap((change): Consequence[] => {
    const { was, node, chain, chainName } = change
    if (!was) return []
    const name = texts.name(shortenId(was.address), chainName)
    const kept = feeds.find((other) => other.chain === chain && other.now?.address === was.address)
    if (!kept?.now) {
      const successor = change.now ? change : feeds.find((other) => other.chain === chain && !other.was)
      const isWriteKept = versions?.now.settlements.some((point) => point.node === node && point.feed)
      const words = successor?.now
        ? texts.moves(shortenId(successor.now.address), listMoveCauses(was, successor.now, successor.node === node, chain, chains))
        : isWriteKept
          ? texts.targetRemoved(chainName)
          : texts.writeRemoved
      return [{ harm: 'consumers', code: 'feed_left', result: texts.abandoned(name), ...words }]
    }
    if (was.values !== kept.now.values)
      return [{ harm: 'consumers', ...texts.otherMeaning(name, plain(was.values), plain(kept.now.values)) }]
    return versions ? [...compareValues(name, versions, node, kept.node), ...compareGaps(name, versions, node, kept.node)] : []
  })
}

/** Turns a type such as `price(ETH/USD)` into words. */
const plain = (type: string): string => type.replace(/^(?:price|decimal)\((.+)\)$/, '$1 values').replace(/^decimal$/, texts.noUnit)

function listMoveCauses(was: Feed, now: Feed, isSameBrick: boolean, chain: string, chains: Record<'was' | 'now', ChainSettings>): string[] {
  const [before, after] = [chains.was?.[chain], chains.now?.[chain]]
  const { causes } = texts
  const found = [
    was.decimals !== now.decimals && causes.decimals(was.decimals, now.decimals),
    was.description !== now.description && causes.description(was.description, now.description),
    !isSameBrick && causes.brick,
    before && after && before.keepsAll !== after.keepsAll && causes.history,
    before && after && before.controller !== after.controller && causes.controller,
  ].filter((cause) => typeof cause === 'string')
  return found.length > 0 ? found : [causes.target]
}

/** Compares the steps that compute a feed’s value. A rescaled value breaks consumers for certain, and any other change may. */
function compareValues(name: string, { was, now }: Versions, wasNode: string, nowNode: string): Consequence[] {
  const computes = (step: BundleStep) =>
    ['observe', 'transform', 'state'].includes(step.kind) && !isGuard(step) && brickOf(step)?.gate === undefined
  const [before, after] = [stepsBefore(was, wasNode).filter(computes), stepsBefore(now, nowNode).filter(computes)]
  const { pairs, removed, added } = matchSteps(before, after)
  const causes = [
    ...pairs.flatMap(([old, next]) =>
      changedSettings(old, next)
        .filter((key) => !isGuardSetting(next, key) && !(next.kind === 'observe' && FETCH_SETTINGS.includes(key)))
        .map((key) => describeSetting(old, next, key)),
    ),
    ...removed.map((step) => consequenceTexts.brickRemoved(titleOf(step))),
    ...added.map((step) => consequenceTexts.brickAdded(titleOf(step))),
  ]
  if (causes.length === 0) return []
  const cause = consequenceTexts.firstOf(causes)
  const isRescaled = shiftOf(before) !== shiftOf(after) && before.filter(isSource).length === 1 && after.filter(isSource).length === 1
  return [isRescaled ? { harm: 'consumers', ...texts.rescaled(name), cause } : { harm: 'data', ...texts.otherValues(name), cause }]
}

const isSource = ({ kind }: BundleStep): boolean => kind === 'observe'

/** The number of places by which these steps move the decimal point. */
const shiftOf = (steps: readonly BundleStep[]): number =>
  steps.reduce((sum, step) => sum + ((step.kind === 'transform' && brickOf(step)?.shifts?.(step.config)?.places) || 0), 0)

/** `writeGapOf` samples only the first due times, so a week is also probed for pauses of the schedule, such as nights and weekends. */
function longestGapOf(content: BundleContent, node: string): number | null {
  const gapMs = writeGapOf(content, catalogue, node, SCHEDULE_START_MS)
  const trigger = content.plan.steps.find(({ kind }) => kind === 'trigger')
  if (gapMs === null || !trigger) return gapMs
  const probes = Array.from({ length: 28 }, (_, index) => SCHEDULE_START_MS + index * 6 * 3_600_000)
  return Math.max(gapMs, ...probes.map((atMs) => (brickOf(trigger)?.trigger?.next(trigger.config, atMs) ?? atMs) - atMs))
}

/** Compares the longest time between two writes, on which consumers base their staleness checks. */
function compareGaps(name: string, { was, now }: Versions, wasNode: string, nowNode: string): Consequence[] {
  const [before, after] = [longestGapOf(was, wasNode), longestGapOf(now, nowNode)]
  if (before === null || (after !== null && after <= before)) return []
  const timing = (steps: BundleStep[]) => steps.filter((step) => step.kind === 'trigger' || step.kind === 'flow' || step.kind === 'state')
  const { pairs, removed, added } = matchSteps(timing(stepsBefore(was, wasNode)), timing(stepsBefore(now, nowNode)))
  const causes = [
    ...pairs.flatMap(([old, next]) =>
      changedSettings(old, next)
        .filter((key) => next.kind === 'trigger' || brickOf(next)?.heartbeat?.(next.config).path === key)
        .map((key) => describeSetting(old, next, key)),
    ),
    ...removed.filter(({ kind }) => kind === 'trigger').map((step) => consequenceTexts.brickRemoved(titleOf(step))),
    ...added.map((step) => consequenceTexts.brickAdded(titleOf(step))),
  ]
  return [{ harm: 'consumers', ...texts.slower(name, before, after), cause: consequenceTexts.firstOf(causes) }]
}
